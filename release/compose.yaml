# Three members, set up as three Nacos containers would be. See docs/install.md.
x-member: &member
  image: ${CATAMARAN_IMAGE:-catamaran}
  environment:
    PREFER_HOST_MODE: hostname
    NACOS_SERVERS: nacos1:8848 nacos2:8848 nacos3:8848
    JVM_XMX: 512m
  healthcheck:
    test: [CMD, curl, -fsS, "http://localhost:8848/nacos/v1/console/health/readiness"]
    interval: 2s
    start_period: 3m

services:
  nacos1:
    <<: *member
    hostname: nacos1
    volumes: [data1:/home/nacos/data]
  nacos2:
    <<: *member
    hostname: nacos2
    volumes: [data2:/home/nacos/data]
  nacos3:
    <<: *member
    hostname: nacos3
    volumes: [data3:/home/nacos/data]

volumes:
  data1:
  data2:
  data3:
