services:
  login:
    image: quay.io/keycloak/keycloak:26.0
    container_name: login
    environment: {KC_HOSTNAME: localhost}
    healthcheck: {test: [CMD, curl, -f, 'http://localhost:8080/']}
  shop:
    image: shop:1
    environment: {LOGIN_URL: 'http://login:8080/realms/shop'}
    depends_on: {login: {condition: service_healthy}}
