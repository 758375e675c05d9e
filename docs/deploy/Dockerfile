# Build from the repository's root: docker build -f docs/deploy/Dockerfile -t moveout .
FROM node:22-slim AS build
WORKDIR /build
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY LICENSE manifest.yml tsconfig.json ./
COPY src ./src
RUN npm run build && chmod -R a+rX dist

FROM node:22-slim
# With NODE_ENV=production, missing Slack tokens are an error and do not start the Slack simulator.
ENV NODE_ENV=production MOVEOUT_DATA_DIR=/var/lib/moveout
RUN install -d -m 700 -o 1000 -g 1000 /var/lib/moveout
COPY --from=build /build/dist /opt/moveout/dist
# The base image's `node` user. Kubernetes can enforce `runAsNonRoot` only for a numeric user.
USER 1000:1000
ENTRYPOINT ["node", "/opt/moveout/dist/main.js"]
CMD ["start"]
