services:
  a:
    image: x
    env_file: no.env
