<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- JRaft tells every step of every node; its own errors reach the log through the group -->
  <logger name="com.alipay.sofa.jraft" level="OFF"/>
  <!-- a member that is stopped breaks its streams; said once per stream, with a trace -->
  <logger name="io.grpc" level="OFF"/>
  <logger name="dev.catamaran.server.lease" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
