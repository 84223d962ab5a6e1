x-env: &env
  SHARED: "1"
services:
  a:
    image: x:${TAG}
    environment:
      <<: *env
      OWN: ${NOWHERE}
  b.c:
    image: y
