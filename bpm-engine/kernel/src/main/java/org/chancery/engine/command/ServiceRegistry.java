package org.chancery.engine.command;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.AtMostOnceService;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.module.ServiceRegistrar;

/** The service implementations of one shard, and the last link of its interceptor chain. Thread-safe. */
public final class ServiceRegistry implements ServiceInvoker, ServiceRegistrar {

    private record Registration(Class<?> type, Object implementation, Class<?> crossShard) {}

    /** A command method and the service that it belongs to. */
    public record RegisteredCommand(Class<?> service, Method method) {}

    private final Map<Class<?>, Registration> services = new ConcurrentHashMap<>();
    private final Map<String, RegisteredCommand> commands = new ConcurrentHashMap<>();

    @Override
    public <T> void register(Class<T> type, T implementation) {
        register(type, implementation, type);
    }

    @Override
    public <T> void register(Class<T> type, T implementation, Class<? extends T> crossShard) {
        for (Class<?> proxied : List.of(type, crossShard)) {
            require(
                    proxied.isInterface() && Modifier.isPublic(proxied.getModifiers()),
                    proxied,
                    "must be a public interface");
        }
        for (Method method : type.getMethods()) {
            if (Modifier.isAbstract(method.getModifiers())) {
                require(
                        AuthorizationInterceptor.isDeclared(method),
                        method,
                        "needs a @Permission that fits its roles and its Actor parameter");
            }
        }
        require(
                services.putIfAbsent(type, new Registration(type, implementation, crossShard)) == null,
                type,
                "is already registered");
        for (Method method : type.getMethods()) {
            if (method.isAnnotationPresent(Command.class)) {
                registerCommand(type, method);
            }
        }
    }

    private void registerCommand(Class<?> type, Method method) {
        require(!method.isDefault(), method, "is a default method, so it cannot be a command");
        Class<?> result = method.getReturnType();
        if (AtMostOnceService.class.isAssignableFrom(type)) {
            require(result == Optional.class, method, "must return an Optional");
        } else {
            boolean recoverable = findRetryMethod(method)
                    .map(retry -> retry.getGenericReturnType().equals(method.getGenericReturnType()))
                    .orElse(result == void.class || result == String.class);
            require(recoverable, method, "needs an onRetry method with the same return type");
        }
        String name = method.getAnnotation(Command.class).value();
        require(commands.putIfAbsent(name, new RegisteredCommand(type, method)) == null, name, "names two commands");
    }

    static Optional<Method> findRetryMethod(Method command) {
        String name = command.getAnnotation(Command.class).onRetry();
        try {
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(command.getDeclaringClass().getMethod(name, command.getParameterTypes()));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(command + " needs an onRetry method with the same parameters", e);
        }
    }

    /** Returns the commands by their names in the cluster protocol. Other nodes can call nothing else. */
    public Map<String, RegisteredCommand> commands() {
        return Collections.unmodifiableMap(commands);
    }

    /** Returns the service that implements the named command, if it is an at-most-once command. */
    public Optional<AtMostOnceService> findAtMostOnceService(String command) {
        return Optional.ofNullable(commands.get(command))
                .map(RegisteredCommand::service)
                .filter(AtMostOnceService.class::isAssignableFrom)
                .map(type -> (AtMostOnceService) get(type).implementation());
    }

    /** Returns one shard's services, called through the given chain. */
    public EngineServices proxies(ServiceInvoker chain) {
        return new ServiceProxies(type -> get(type).type(), chain);
    }

    /** Returns services that span all shards. Calls that concern one shard go to the router. */
    public EngineServices crossShardProxies(ServiceInvoker router) {
        return new ServiceProxies(type -> get(type).crossShard(), router);
    }

    @Override
    public EngineServices direct() {
        return proxies(this);
    }

    @Override
    public Object invoke(ServiceCall call) {
        return call.invokeOn(get(call.service()).implementation());
    }

    private Registration get(Class<?> type) {
        Registration registration = services.get(type);
        require(registration != null, type, "is not provided by any installed module");
        return registration;
    }

    private static void require(boolean condition, Object subject, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(subject + " " + problem);
        }
    }
}
