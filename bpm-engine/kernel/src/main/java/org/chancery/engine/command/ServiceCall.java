package org.chancery.engine.command;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Command;

/**
 * One call to a service.
 *
 * @param service the interface under which the service is registered
 */
public record ServiceCall(Class<?> service, Method method, List<Object> arguments) {

    /** Returns the command's declaration; empty for a query. */
    public Optional<Command> command() {
        return Optional.ofNullable(method.getAnnotation(Command.class));
    }

    /** Returns the user who makes the call, which is its first {@link Actor} argument. */
    public Optional<Actor> actor() {
        return arguments.stream()
                .filter(Actor.class::isInstance)
                .map(Actor.class::cast)
                .findFirst();
    }

    /** Returns the call that supplies a committed command's result; see {@link Command#onRetry}. */
    public Optional<ServiceCall> retryCall() {
        return ServiceRegistry.findRetryMethod(method).map(retry -> new ServiceCall(service, retry, arguments));
    }

    /** Calls the method on an implementation, and throws what it throws. */
    public Object invokeOn(Object target) {
        try {
            return method.invoke(target, arguments.toArray());
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException runtime ? runtime : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(service.getName() + " must be public", e);
        }
    }

    /** Omits the arguments, which may be personal data. */
    @Override
    public String toString() {
        return service.getSimpleName() + "." + method.getName();
    }
}
