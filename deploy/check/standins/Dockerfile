# Substitutes for the images named in the Dockerfile and compose.yaml, built from Debian packages, for machines without
# access to a container registry. Each has the users, paths, volumes and programs that this project uses from the real
# image.
FROM debian AS base
ENV DEBIAN_FRONTEND=noninteractive
RUN apt-get -q update
# Additional CAs that the host trusts, such as that of a corporate proxy.
COPY --from=machine trusted /usr/local/share/ca-certificates/
RUN update-ca-certificates

# Node, npm, Maven and the JDK come from the host. Debian's are too old, or would add libraries that the real image lacks.
FROM base AS node
ENV NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt
RUN apt-get -qy install --no-install-recommends libatomic1 libstdc++6
COPY --from=machine node /opt/node/
COPY --from=machine npm /usr/lib/node_modules/npm/
RUN ln -s /opt/node/bin/node /usr/bin/node && ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/bin/npm

FROM base AS maven
RUN apt-get -qy install --no-install-recommends binutils
COPY --from=machine jdk /opt/java/openjdk/
COPY --from=machine maven /usr/share/maven/
RUN ln -s /usr/share/maven/bin/mvn /usr/bin/mvn
ENV JAVA_HOME=/opt/java/openjdk

FROM base AS postgres
RUN groupadd -r -g 999 postgres \
  && useradd -r -g postgres -u 999 -d /var/lib/postgresql -s /bin/bash postgres \
  && install -d /etc/postgresql-common \
  && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf \
  && apt-get -qy install --no-install-recommends postgresql-18 \
  && install -d -o postgres -g postgres -m 1777 /var/lib/postgresql \
  && install -d -o postgres -g postgres -m 3777 /run/postgresql \
  && mkdir /docker-entrypoint-initdb.d
ENV PATH=/usr/sbin:/usr/bin:/usr/lib/postgresql/18/bin PGDATA=/var/lib/postgresql/18/docker
VOLUME /var/lib/postgresql
COPY --chmod=755 postgres /usr/bin/docker-entrypoint.sh
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["postgres"]

FROM base AS rabbitmq
RUN groupadd -r -g 999 rabbitmq \
  && useradd -r -g rabbitmq -u 999 -d /var/lib/rabbitmq rabbitmq \
  && apt-get -qy install --no-install-recommends rabbitmq-server \
  && install -d -o rabbitmq -g rabbitmq -m 1777 /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq /etc/rabbitmq/conf.d \
  && rm -f /var/lib/rabbitmq/.erlang.cookie \
  && echo '[rabbitmq_prometheus].' >/etc/rabbitmq/enabled_plugins \
  && printf '#!/bin/sh\nexec "$@"\n' >/usr/bin/docker-entrypoint.sh \
  && chmod 755 /usr/bin/docker-entrypoint.sh
ENV PATH=/usr/lib/rabbitmq/bin:/usr/sbin:/usr/bin HOME=/var/lib/rabbitmq LANG=C.UTF-8
VOLUME /var/lib/rabbitmq
ENTRYPOINT ["docker-entrypoint.sh"]
CMD ["rabbitmq-server"]

FROM base AS redis
RUN groupadd -r -g 1000 redis && useradd -r -g redis -u 999 redis \
  && apt-get -qy install --no-install-recommends redis-server \
  && install -d -o redis -g redis /data
WORKDIR /data
VOLUME /data
CMD ["redis-server"]

FROM base AS nginx
RUN groupadd -r -g 101 nginx && useradd -r -g nginx -u 101 -d /nonexistent nginx \
  && apt-get -qy install --no-install-recommends nginx curl

FROM base AS coturn
RUN apt-get -qy install --no-install-recommends coturn libcap2-bin \
  && setcap CAP_NET_BIND_SERVICE=+ep /usr/bin/turnserver
USER nobody
VOLUME /var/lib/coturn

FROM base AS watching
RUN apt-get -qy install --no-install-recommends prometheus prometheus-postgres-exporter prometheus-redis-exporter wget \
  && install -d -o nobody -g nogroup /prometheus

FROM watching AS prometheus
WORKDIR /prometheus
VOLUME /prometheus
ENTRYPOINT ["prometheus"]

FROM watching AS postgres-exporter
ENTRYPOINT ["prometheus-postgres-exporter"]

FROM watching AS redis_exporter
ENTRYPOINT ["prometheus-redis-exporter"]

# From Maven Central, as in ../../local.
FROM maven AS s3proxy
COPY --from=machine s3proxy /opt/s3proxy/lib/
RUN cd /opt/s3proxy \
  && { echo 'Main-Class: org.gaul.s3proxy.Main'; echo 'Class-Path: '; ls lib/*.jar | sed 's/^/  /'; } >manifest \
  && $JAVA_HOME/bin/jar --create --file s3proxy --manifest manifest \
  && ln -s $JAVA_HOME/bin/java /usr/bin/java
VOLUME /data

# Also from Maven Central, on the host's Java 17.
FROM base AS cassandra
RUN groupadd -r -g 999 cassandra && useradd -r -g cassandra -u 999 cassandra \
  && install -d -o cassandra -g cassandra -m 1777 /var/lib/cassandra
COPY --from=machine java17 /opt/java17/
COPY --from=machine cassandra /opt/cassandra/
COPY --chmod=755 cassandra /usr/bin/cassandra
VOLUME /var/lib/cassandra

# Debian has no Grafana package. This substitute only serves the health check.
FROM base AS grafana
RUN apt-get -qy install --no-install-recommends busybox curl \
  && install -d -o 472 /var/lib/grafana \
  && install -d /page/api && touch /page/api/health
CMD ["busybox", "httpd", "-f", "-p", "3000", "-h", "/page"]
