package org.chancery.engine.command;

/** A link in the interceptor chain. An interceptor holds the next link, and {@link ServiceRegistry} is the last. */
@FunctionalInterface
public interface ServiceInvoker {

    /** Returns the call's result; null for a void method. Must be thread-safe. */
    Object invoke(ServiceCall call);
}
