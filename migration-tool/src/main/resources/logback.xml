<configuration>
  <!-- standard output belongs to the result; only what an operator must know goes to standard error -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="ERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- the real client logs every lost connection as an error; losing them is what a rehearsal does -->
  <logger name="com.alibaba.nacos" level="OFF"/>
  <!-- warns at each start that the database is newer than the ones it was tried with -->
  <logger name="org.flywaydb" level="ERROR"/>
  <!-- advises a restore after any failed migration; the verbs say what failed and what to do -->
  <logger name="org.flywaydb.core.internal.command.DbMigrate" level="OFF"/>
  <!-- logs every SQL error as a warning, also those that the schema verb provokes to test rights -->
  <logger name="org.mariadb.jdbc" level="ERROR"/>
  <!-- warns on a machine without a usable MAC address, and then takes a random one -->
  <logger name="io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="ERR"/>
  </root>
</configuration>
