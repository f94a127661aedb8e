# An image that takes the place of nacos/nacos-server: see docs/install.md.
#   mvn -B -DskipTests package && docker build -t catamaran:0.7.0 .
ARG BASE=eclipse-temurin:17-jre
FROM ${BASE}
LABEL org.opencontainers.image.title="Catamaran" org.opencontainers.image.version="0.7.0"

# health checks that were written for Nacos call curl, and the packet filter on Kubernetes needs nft and ip
RUN command -v curl && command -v nft && command -v ip || \
    { apt-get update && apt-get install -y --no-install-recommends curl nftables iproute2 && rm -rf /var/lib/apt/lists/*; }

ADD target/catamaran-*.tar.gz /opt/
COPY release/docker-entrypoint.sh /home/nacos/bin/docker-startup.sh
COPY release/application.properties /home/nacos/conf/

ENV PATH=/opt/catamaran/bin:$PATH \
    BASE_DIR=/home/nacos \
    CLUSTER_CONF=/home/nacos/conf/cluster.conf
RUN ln -s /opt/catamaran-* /opt/catamaran && catamaran warm-up
ENV CATAMARAN_LISTEN=all

WORKDIR /home/nacos
EXPOSE 8848 9848 9849 7848
ENTRYPOINT ["/home/nacos/bin/docker-startup.sh"]
