package example.provider;

import example.NameService;

import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.config.bootstrap.DubboBootstrap;

/** Answers with its name. */
public class Provider implements NameService {

    @Override
    public String name() {
        return System.getProperty("provider.name");
    }

    public static void main(String[] args) {
        ServiceConfig<NameService> service = new ServiceConfig<>();
        service.setInterface(NameService.class);
        service.setRef(new Provider());
        DubboBootstrap.getInstance().application("dubbo-provider").service(service).start().await();
    }
}
