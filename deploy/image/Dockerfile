# One image for every role and for a single-container installation. From the repository root:
#   docker build -f deploy/image/Dockerfile -t kodama .
#   docker run -p 8080:8080 -v kodama:/data kodama

FROM node:26-bookworm-slim AS nodejs

FROM nodejs AS web
WORKDIR /src/web
COPY web/package.json web/package-lock.json web/.npmrc ./
COPY web/packages/client/package.json packages/client/
COPY web/packages/ui/package.json packages/ui/
COPY web/packages/chat/package.json packages/chat/
COPY web/packages/react/package.json packages/react/
COPY web/app/package.json app/
COPY web/embed/package.json embed/
COPY web/e2e/package.json e2e/
RUN npm ci
COPY web ./
COPY locales /src/locales
RUN npm run build

FROM nodejs AS site
WORKDIR /src/site
COPY site/package.json site/package-lock.json site/.npmrc ./
RUN npm ci
COPY . /src/
RUN npm run build

FROM maven:3.10-eclipse-temurin-25 AS server
WORKDIR /src
COPY . ./
COPY --from=web /src/web/app/dist web/app/dist
# Needed only in a linked Git worktree, whose references are outside the build context.
ARG SOURCE_COMMIT
RUN --mount=type=cache,target=/root/.m2 mvn -B -q -Dquick -pl cassandra -am package
COPY --from=site /src/site/target/dist site/target/dist
RUN "$JAVA_HOME/bin/jar" --create --no-manifest --file server/target/manual.zip -C site/target/dist . && chmod 644 server/target/manual.zip
# The build starts the server once, and its embedded PostgreSQL does not run as root.
RUN install -d -o nobody /opt/kodama && deploy/image/manual /manual
USER nobody
RUN deploy/image/assemble /opt/kodama && cp -r server/target/cassandra /opt/kodama/

FROM debian:trixie-20261104-slim AS system
COPY deploy/image/system /
RUN /system /image \
  && install -d -o 10001 -g 10001 /image/data /image/secrets /image/secrets/grafana /image/secrets/owner \
    /image/secrets/postgres /image/secrets/rabbitmq /image/secrets/redis /image/secrets/relay /image/secrets/s3 \
    /image/secrets/servers

FROM scratch
COPY --from=system /image /
# Layers that rarely change come first, so a new server version adds only its jar and class archive.
COPY --from=server /opt/kodama/java /opt/kodama/java
COPY --from=server /opt/kodama/lib /opt/kodama/lib
COPY --from=server /opt/kodama/cassandra /opt/kodama/cassandra
COPY --from=server /manual /usr/share/doc/kodama
COPY --from=server /opt/kodama/kodama /opt/kodama/jvm-options /opt/kodama/manual.zip /opt/kodama/
COPY --from=server /opt/kodama/kodama.jar /opt/kodama/kodama.aot /opt/kodama/kodama.aot.sums /opt/kodama/
ENV PATH=/opt/kodama:/usr/bin KODAMA_DATA_DIR=/data KODAMA_LOG_FORMAT=json
USER 10001:10001
WORKDIR /data
EXPOSE 8080
HEALTHCHECK --interval=10s --timeout=6s --start-period=180s \
  CMD ["wget", "-q", "-T", "5", "-O", "/dev/null", "http://127.0.0.1:8080/health/serving"]
# PostgreSQL processes outlive a crashed parent, so tini must reap them.
ENTRYPOINT ["tini", "-s", "--", "kodama"]
CMD ["run"]
