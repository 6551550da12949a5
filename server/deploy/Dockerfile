# An image with Quorate's server and client. Build it in the unpacked release archive:
#
#   docker build -f deploy/Dockerfile -t quorate:0.1.0 .
#
# In the root of the source repository, use -f server/deploy/Dockerfile instead.
#
# This runs the member on the host alpha, with its folder from "quorate init" in /etc/quorate:
#
#   docker run -d --name quorate --hostname alpha --restart unless-stopped --stop-timeout 600 \
#       -p 9001:9001/udp -p 9001:9001/tcp -p 10001:10001 -p 8001:8001 --shm-size 1g \
#       -v quorate:/var/lib/quorate -v /etc/quorate:/etc/quorate:ro \
#       quorate:0.1.0 node /etc/quorate/member.properties
#
# docs/operate/install.md#docker explains each option.
#
# An image without a shell cannot run bin/quorate. Set LANG=C.UTF-8 there, and use this entry point:
#
#   java @/opt/quorate/lib/jvm.flags -jar /opt/quorate/lib/quorate-server.jar

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /build
COPY . .
# Sources have to be built. The release archive is built already.
RUN if [ -f pom.xml ]; then \
        mvn -B -ntp -q -DskipTests -pl server -am package && mv server/target/quorate image; \
    else \
        mkdir image && cp -a bin lib licenses LICENSE NOTICE image/; \
    fi

FROM eclipse-temurin:25-jre
WORKDIR /opt/quorate
COPY --from=build /build/image ./

# The default seccomp filters of Docker and Kubernetes allow these calls, which speed up a failover.
# The option is in the file of flags, so that a container's own JDK_JAVA_OPTIONS do not replace it.
RUN printf '\n%s\n' -Dquorate.allowed-system-calls=close_range,setpriority >> lib/jvm.flags

# Creates the class archive, so that members and clients start faster.
RUN /opt/quorate/bin/quorate --prepare

# The user needs no name. kubernetes.yaml gives its volumes to this group.
RUN mkdir /var/lib/quorate && chown 10001:10001 /var/lib/quorate
USER 10001:10001
VOLUME /var/lib/quorate
EXPOSE 9001/udp 9001/tcp 10001/tcp 8001/tcp

# The script replaces itself with the JVM, so that signals reach the member.
ENTRYPOINT ["/opt/quorate/bin/quorate"]
CMD ["help"]
