services:
  till:
    image: example/till:1
    depends_on: [stock]
    networks: [back]
