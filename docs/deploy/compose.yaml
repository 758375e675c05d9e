# From the repository's root: docker compose -f docs/deploy/compose.yaml up -d --build
name: moveout

services:
  moveout:
    build:
      context: ../..
      dockerfile: docs/deploy/Dockerfile
    restart: unless-stopped
    # Reaps processes that a password command leaves behind.
    init: true
    env_file: ../../.env
    # These override .env, because the volume and the port below depend on them.
    environment:
      MOVEOUT_DATA_DIR: /var/lib/moveout
      MOVEOUT_METRICS_HOST: "::"
      MOVEOUT_METRICS_PORT: "9464"
    # The monitoring endpoints are unauthenticated, so they are published on loopback only.
    ports: ["127.0.0.1:9464:9464"]
    volumes: ["data:/var/lib/moveout"]
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

volumes:
  data:
    name: moveout
