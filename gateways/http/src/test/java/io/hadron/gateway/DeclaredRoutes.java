package io.hadron.gateway;

import io.hadron.gateway.route.Route;
import io.hadron.server.gateway.GatewayHost;
import io.hadron.server.gateway.MemoryBudget;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;

/** The table of a gateway that serves no request. */
public final class DeclaredRoutes {
    private DeclaredRoutes() {}

    public static List<Route> all() {
        try (Gateway gateway = new Gateway(idle(GatewayHost.class))) {
            return gateway.routes();
        }
    }

    private static <T> T idle(Class<T> port) {
        InvocationHandler answers =
                (_, method, _) ->
                        switch (method.getName()) {
                            case "config" -> TestNode.open().config();
                            case "memory" -> new MemoryBudget(1 << 20);
                            case "node" -> 1;
                            case "clusterId" -> "00000000-0000-0000-0000-000000000000";
                            case "brokers" -> idle(method.getReturnType());
                            default -> null;
                        };
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, answers));
    }
}
