services:
  a: [
