package org.chancery.features.exchange.engine;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.api.model.TemplateDescriptor.Property;
import org.chancery.engine.spi.expression.StaticType;
import org.chancery.engine.spi.module.ServiceTaskContext;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateProperties;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * Reads the totals of one group of a feed's rows.
 *
 * @param group the variables with the values of the feed's {@code groupBy}
 * @param values totals by variable
 */
record FeedTask(String feed, List<String> group, Map<String, String> values) implements TemplateTask {

    private static final Property FEED =
            Property.required("feedName", TemplateProperties.CODE).withChoices(Offer.SUFFIX);
    private static final Property GROUP =
            Property.required("feedGroup", "%1$s(\\s*,\\s*%1$s){0,9}".formatted(TemplateProperties.VARIABLE));
    private static final Property VALUES = Property.required("feedValues", TemplateProperties.MAPPINGS);

    static final TaskTemplate TEMPLATE = new TaskTemplate(
            "readFeed",
            TemplateDescriptor.Shape.SERVICE_TASK,
            List.of(FEED, GROUP, VALUES),
            task -> new FeedTask(
                    task.get(FEED), List.of(task.get(GROUP).split("\\s*,\\s*")), task.getMappings(VALUES)));

    @Override
    public void run(Context handlerContext) {
        ServiceTaskContext context = ServiceTaskContext.of(handlerContext);
        if (!context.shard().isMain()) {
            throw new NotPermitted("exchange.main-shard", Map.of("name", context.processKey()));
        }
        Map<String, Object> totals = new FeedRepository(context.connection(), feed)
                .findTotals(
                        FeedRepository.groupOf(group.stream().map(context::read).toList()));
        new TreeMap<>(values)
                .forEach((variable, source) ->
                        context.setVariable(variable, totals.getOrDefault(source, BigDecimal.ZERO)));
    }

    @Override
    public Set<String> inputs() {
        return Set.copyOf(group);
    }

    @Override
    public Map<String, StaticType> outputs() {
        return values.keySet().stream()
                .collect(Collectors.toMap(
                        name -> name, name -> values.get(name).equals("hash") ? StaticType.STRING : StaticType.NUMBER));
    }
}
