package org.chancery.engine.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.Command;
import org.chancery.engine.EngineException;
import org.chancery.engine.WorkbenchServices;

/**
 * Converts calls to the {@linkplain Command command methods} in {@link BackOfficeServices} and
 * {@link WorkbenchServices} into commands and back.
 */
final class ServiceCallDispatcher {

    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModules(new Jdk8Module(), new JavaTimeModule())
            .disable(
                    SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);

    private ServiceCallDispatcher() {}

    /** Returns a proxy that serves reads locally and forwards commands to the leader. */
    static <T> T forwardingProxy(Class<T> service, T local, Function<EngineCommand, String> leader) {
        return service.cast(Proxy.newProxyInstance(
                service.getClassLoader(), new Class<?>[] {service}, (proxy, method, args) -> {
                    if (method.isDefault() && !method.isAnnotationPresent(Command.class)) {
                        return InvocationHandler.invokeDefault(
                                proxy, method, args); // so that the commands it calls are forwarded too
                    }
                    if (!method.isAnnotationPresent(Command.class)) {
                        return invoke(method, local, args);
                    }
                    List<JsonNode> arguments =
                            Arrays.stream(args).<JsonNode>map(JSON::valueToTree).toList();
                    return leader.apply(
                            new EngineCommand.ServiceCall(service.getSimpleName(), method.getName(), arguments));
                }));
    }

    /**
     * Executes a call on this node.
     *
     * @param groups records whose components are services
     */
    static String dispatch(EngineCommand.ServiceCall call, Record... groups) {
        for (Record group : groups) {
            for (RecordComponent service : group.getClass().getRecordComponents()) {
                if (service.getType().getSimpleName().equals(call.service())) {
                    return dispatch(call, service, group);
                }
            }
        }
        throw unknownCommand();
    }

    private static String dispatch(EngineCommand.ServiceCall call, RecordComponent service, Record group) {
        Method method = Arrays.stream(service.getType().getMethods())
                .filter(candidate -> candidate.isAnnotationPresent(Command.class))
                .filter(candidate -> candidate.getName().equals(call.method()))
                .filter(candidate ->
                        candidate.getParameterCount() == call.arguments().size())
                .findFirst()
                .orElseThrow(ServiceCallDispatcher::unknownCommand);
        Type[] types = method.getGenericParameterTypes();
        Object[] args = new Object[types.length];
        Arrays.setAll(args, index -> readArgument(call.arguments().get(index), types[index]));
        return Objects.toString(invoke(method, invoke(service.getAccessor(), group), args), "");
    }

    private static EngineException unknownCommand() {
        return new EngineException.NotPermitted("nodes.other-release", Map.of());
    }

    private static Object readArgument(JsonNode argument, Type type) {
        try {
            return JSON.treeToValue(argument, JSON.constructType(type));
        } catch (
                JsonProcessingException
                        e) { // omit the cause: its message quotes the argument, which may be personal data
            throw new IllegalArgumentException("a forwarded argument is not a valid " + type.getTypeName());
        }
    }

    private static Object invoke(Method method, Object target, Object... args) {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException runtime ? runtime : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("service methods must be public", e);
        }
    }
}
