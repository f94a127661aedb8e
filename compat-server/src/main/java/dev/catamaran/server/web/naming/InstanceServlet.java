package dev.catamaran.server.web.naming;

import dev.catamaran.server.web.AsyncResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Takes registrations, heartbeats and lists straight to the {@link InstanceController}. Every 1.x
 * client makes these calls every few seconds, and Spring's dispatch costs more than answering them.
 * All filters still apply; other methods and all errors go to Spring.
 */
public final class InstanceServlet extends HttpServlet {
    private static final String INSTANCE = "/nacos/v1/ns/instance";
    private static final String BEAT = INSTANCE + "/beat";
    private static final String LIST = INSTANCE + "/list";

    /** The paths that it is mapped to. */
    public static final List<String> PATHS = List.of(INSTANCE, BEAT, LIST);

    private final InstanceController controller;
    private final DispatcherServlet dispatcher;
    private final HandlerExceptionResolver errors;

    public InstanceServlet(
            InstanceController controller,
            DispatcherServlet dispatcher,
            HandlerExceptionResolver errors) {
        this.controller = controller;
        this.dispatcher = dispatcher;
        this.errors = errors;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws ServletException, IOException {
        String method = request.getMethod();
        String path = request.getServletPath();
        try {
            if (method.equals("PUT") && BEAT.equals(path)) {
                controller.beat(request, response);
            } else if (method.equals("GET") && LIST.equals(path)) {
                AsyncResponse.sendNow(response, controller.list(request));
            } else if (method.equals("POST") && INSTANCE.equals(path)) {
                controller.register(request, response);
            } else {
                dispatcher.service(request, response);
            }
        } catch (RuntimeException failure) {
            if (errors.resolveException(request, response, null, failure) == null) {
                throw failure;
            }
        }
    }
}
