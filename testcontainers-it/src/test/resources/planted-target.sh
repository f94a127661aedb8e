#!/bin/bash
# For ReplayIT: takes a single server up to the step "prove", first with a planted target and then with
# the stock one. It runs in network and process namespaces of its own, whose end also ends the server.
# Arguments: Catamaran's archive, the old release's, the target's, and a JDK 8.
set -euo pipefail
ip link set lo up
export XDG_DATA_HOME=$PWD/journal PATH=$PWD/bin:$PATH no_proxy='*'
url=127.0.0.1:8848/nacos/v1

unpack() { mkdir -p "$2"; tar -xzf "$1" -C "$2" --strip-components=1; }
await() { for _ in {1..600}; do if "$@"; then return; fi; sleep 0.5; done; return 1; }
call() { curl -fsm 20 -o /dev/null "$url/$1" "${@:2}"; }
unpack "$1" catamaran
unpack "$2" nacos
unpack "$3" planted/nacos
mkdir -p bin BOOT-INF/classes
cat >bin/ssh <<'END'
#!/bin/bash
exec sh -c "${@: -1}"
END
chmod +x bin/ssh

cat >Planted.java <<'END'
package com.alibaba.nacos.console;

import javax.servlet.*;

@org.springframework.stereotype.Component
public class Planted implements Filter {
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws java.io.IOException, ServletException {
        if ("planted.yaml".equals(request.getParameter("dataId"))) {
            response.getWriter().print("another value");
        } else {
            chain.doFilter(request, response);
        }
    }
}
END
jar=planted/nacos/target/nacos-server.jar
unzip -qjd api $jar '*/tomcat-embed-core-*' '*/spring-context-*'
"$4/bin/javac" -cp 'api/*' -d BOOT-INF/classes Planted.java
zip -qr0 $jar BOOT-INF/classes
tar -cC planted nacos | gzip -1 >target.tar.gz

printf '\nnacos.inetutils.ip-address=127.0.0.1\n' >>nacos/conf/application.properties
JAVA_HOME=$4 JAVA_OPT='-XX:TieredStopAtLevel=1 -Xverify:none' bash nacos/bin/startup.sh -m standalone
await call ns/instance -d 'serviceName=orders&ip=127.0.2.2&port=80&metadata=preserved.ip.delete.timeout=3600000,preserved.heart.beat.timeout=3000000'
pgrep -f "nacos.home=$PWD/nacos " >pid-before
for name in planted.yaml same.yaml busy.yaml; do
    call "cs/configs?tenant=shop&group=G&dataId=$name" -d 'content=a:%20%E4%B8%AD%0D%0A'
    await call "cs/configs?tenant=shop&group=G&dataId=$name&accessToken=hidden-token" -A shop/1.0
done
call 'cs/configs?group=G&dataId=absent.yaml' || true
call 'ns/instance/list?serviceName=orders' -A Nacos-Java-Client:v1.4.7
call 'ns/service/list?pageNo=1&pageSize=10'
while sleep 2; do call 'cs/configs?tenant=shop&group=G&dataId=busy.yaml' -d "content=$((RANDOM % 2))" || true; done &
# Tomcat buffers the log.
await grep -rq service/list logs

prove() {
    local code=0
    catamaran/bin/catamaran upgrade upgrade.yaml --yes --until prove "$@" 2>&1 || code=$?
    echo "exit code $code"
}
catamaran/bin/catamaran upgrade init --member 127.0.0.1:8848 --ssh "$(id -un)" --to target.tar.gz
prove >planted.log
pgrep -f "nacos.home=$PWD/nacos " >pid-after
cp "$3" target.tar.gz
prove --take-over >stock.log
