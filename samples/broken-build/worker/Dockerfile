FROM debian:bookworm-slim
WORKDIR /app
COPY thumbs.c .
RUN gcc -O2 -o thumbs thumbs.c
CMD ["./thumbs"]
