services:
  a: {image: x}
b: {image: y}
