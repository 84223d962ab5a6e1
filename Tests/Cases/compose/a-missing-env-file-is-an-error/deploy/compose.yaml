services:
  till:
    image: till:${TAG}
