package org.chancery.engine.routing;

import java.lang.reflect.Parameter;
import java.util.Set;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.RouteById;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceInvoker;
import org.chancery.engine.spi.shard.CrossShardService;

/** Passes a call to the shard named by its {@link RouteByCase} or {@link RouteById} argument, or else to the main shard. */
public record ShardRouter(DefaultShardRegistry shards) implements ServiceInvoker {

    private static final Set<Class<?>> SHARD_ACCESSORS = Set.of(CrossShardService.class, CoreCrossShardService.class);

    @Override
    public Object invoke(ServiceCall call) {
        if (SHARD_ACCESSORS.contains(call.method().getDeclaringClass())) {
            return shards;
        }
        return call.invokeOn(targetOf(call).service(call.service()));
    }

    private Engine targetOf(ServiceCall call) {
        Parameter[] parameters = call.method().getParameters();
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i].isAnnotationPresent(RouteByCase.class)) {
                return shards.engineForCase((String) call.arguments().get(i));
            }
            if (parameters[i].isAnnotationPresent(RouteById.class)) {
                return shards.engineForId((String) call.arguments().get(i));
            }
        }
        return shards.main();
    }
}
