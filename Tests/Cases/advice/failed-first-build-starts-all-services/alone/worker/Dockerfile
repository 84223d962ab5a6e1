FROM debian:bookworm-slim
RUN gcc --version
