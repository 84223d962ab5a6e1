services: {db: {image: 'postgres:15', environment: {POSTGRES_PASSWORD: Kx93-first-one}}}
