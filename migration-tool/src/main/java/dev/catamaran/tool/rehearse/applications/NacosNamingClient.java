package dev.catamaran.tool.rehearse.applications;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.PropertyKeyConst;
import com.alibaba.nacos.api.exception.NacosException;
import com.alibaba.nacos.api.exception.runtime.NacosRuntimeException;
import com.alibaba.nacos.api.naming.NamingService;
import com.alibaba.nacos.api.naming.listener.Event;
import com.alibaba.nacos.api.naming.listener.NamingEvent;
import com.alibaba.nacos.api.naming.pojo.Instance;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;

/**
 * Adapts the Nacos client that this class is loaded with. It is compiled against 1.4 and uses only
 * calls that 2.x has too, so {@link ClientLibraries} can load it a second time beside 2.x.
 */
public final class NacosNamingClient implements NamingClient {

    private final NamingService naming;
    private final String group;

    /** Connects to the given members, {@code ip:port} each, for the services of one group. */
    public NacosNamingClient(List<String> members, String group) throws IOException {
        Properties properties = new Properties();
        properties.setProperty(PropertyKeyConst.SERVER_ADDR, String.join(",", members));
        NamingService[] created = new NamingService[1];
        call(() -> created[0] = NacosFactory.createNamingService(properties));
        this.naming = created[0];
        this.group = group;
    }

    @Override
    public void register(String service, String ip, int port) throws IOException {
        call(() -> naming.registerInstance(service, group, ip, port));
    }

    @Override
    public void deregister(String service, String ip, int port) throws IOException {
        call(() -> naming.deregisterInstance(service, group, ip, port));
    }

    @Override
    public void subscribe(String service, Consumer<Map<String, Boolean>> listener)
            throws IOException {
        call(() -> naming.subscribe(service, group, event -> listener.accept(health(event))));
    }

    @Override
    public void close() throws IOException {
        call(naming::shutDown);
    }

    private static Map<String, Boolean> health(Event event) {
        Map<String, Boolean> health = new HashMap<>();
        for (Instance instance : ((NamingEvent) event).getInstances()) {
            health.put(instance.getIp() + ":" + instance.getPort(), instance.isHealthy());
        }
        return health;
    }

    private interface ClientCall {
        void run() throws NacosException;
    }

    /** The client finds its plugins through the context class loader, which its threads inherit. */
    private static void call(ClientCall call) throws IOException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(NacosNamingClient.class.getClassLoader());
        try {
            call.run();
        } catch (NacosException | NacosRuntimeException e) {
            // the client wraps what went wrong in exceptions that say nothing
            Throwable root = e;
            while (root.getCause() != null) {
                root = root.getCause();
            }
            throw new IOException(root.toString(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
