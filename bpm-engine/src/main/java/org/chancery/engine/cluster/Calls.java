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
import org.chancery.engine.Changes;
import org.chancery.engine.EngineException;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;

/**
 * Converts calls to the {@linkplain Changes command methods} in {@link Workplace} and {@link Workbench} into commands
 * and back.
 */
final class Calls {

    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModules(new Jdk8Module(), new JavaTimeModule())
            .disable(
                    SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);

    private Calls() {}

    /** Returns a proxy that serves reads locally and forwards commands to the leader. */
    static <T> T toLeader(Class<T> face, T own, Function<Act, String> leader) {
        return face.cast(Proxy.newProxyInstance(face.getClassLoader(), new Class<?>[] {face}, (proxy, method, args) -> {
            if (method.isDefault() && !method.isAnnotationPresent(Changes.class)) {
                return InvocationHandler.invokeDefault(proxy, method, args); // so that the commands it calls are forwarded too
            }
            if (!method.isAnnotationPresent(Changes.class)) {
                return invoke(method, own, args);
            }
            List<JsonNode> with =
                    Arrays.stream(args).<JsonNode>map(JSON::valueToTree).toList();
            return leader.apply(new Act.Call(face.getSimpleName(), method.getName(), with));
        }));
    }

    /**
     * Executes a call on this node.
     *
     * @param groups records whose components are services
     */
    static String make(Act.Call call, Record... groups) {
        for (Record group : groups) {
            for (RecordComponent face : group.getClass().getRecordComponents()) {
                if (face.getType().getSimpleName().equals(call.face())) {
                    return make(call, face, group);
                }
            }
        }
        throw unknown();
    }

    private static String make(Act.Call call, RecordComponent face, Record group) {
        Method method = Arrays.stream(face.getType().getMethods())
                .filter(each -> each.isAnnotationPresent(Changes.class))
                .filter(each -> each.getName().equals(call.method()))
                .filter(each -> each.getParameterCount() == call.with().size())
                .findFirst()
                .orElseThrow(Calls::unknown);
        Type[] types = method.getGenericParameterTypes();
        Object[] args = new Object[types.length];
        Arrays.setAll(args, place -> read(call.with().get(place), types[place]));
        return Objects.toString(invoke(method, invoke(face.getAccessor(), group), args), "");
    }

    private static EngineException unknown() {
        return new EngineException.NotPermitted("nodes.other-release", Map.of());
    }

    private static Object read(JsonNode argument, Type type) {
        try {
            return JSON.treeToValue(argument, JSON.constructType(type));
        } catch (JsonProcessingException e) { // omit the cause: its message quotes the argument, which may be personal data
            throw new IllegalArgumentException("a forwarded argument is not a valid " + type.getTypeName());
        }
    }

    private static Object invoke(Method method, Object on, Object... args) {
        try {
            return method.invoke(on, args);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("service methods must be public", e);
        }
    }
}
