# An image that runs one node. Build it in the unpacked package: docker build -t balsa -f containers/Dockerfile .
ARG JRE=eclipse-temurin:25-jre
FROM ${JRE}

COPY LICENSE NOTICE /opt/balsa/
COPY licenses /opt/balsa/licenses
COPY bin /opt/balsa/bin
COPY lib/balsa.jar /opt/balsa/lib/

# Kubernetes accepts the user only as a number.
RUN ln -s /opt/balsa/bin/balsa /usr/local/bin/balsa \
 && useradd --uid 7400 --user-group --no-create-home --shell /usr/sbin/nologin balsa \
 && install -d -m 700 -o balsa -g balsa /var/lib/balsa /var/cache/balsa
USER 7400:7400
# The class archive only shortens the start, so a Java that cannot create it is no error.
ENV BALSA_CACHE=/var/cache/balsa
RUN balsa cache || true
VOLUME /var/lib/balsa
EXPOSE 7400 7401 7402

# Mount the folder that balsa setup has written for this node at /etc/balsa. Arguments of the container replace CMD.
ENTRYPOINT ["/opt/balsa/bin/balsa", "node", "--set=data.dir=/var/lib/balsa", "--set=monitoring.port=7402"]
CMD ["--config=/etc/balsa/node.properties"]

# The node listens on its own address, to which its host name leads. Without a majority, a node is not ready, but a restart would not help.
HEALTHCHECK --interval=5s --start-period=30m CMD ["bash", "-c", "exec 3<>/dev/tcp/$HOSTNAME/7402 && printf 'GET /livez HTTP/1.0\\r\\n\\r\\n' >&3 && read -r _ status _ <&3 && [[ $status = 200 ]]"]
