package org.chancery.engine.nodefacts;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioContext;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.engine.spi.scenario.ScenarioLine;
import org.chancery.engine.spi.scenario.ScenarioStepException;
import org.chancery.engine.spi.scenario.ScenarioValueCodec;
import org.chancery.engine.spi.scenario.SentenceWording;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.spi.template.TemplateExtension;
import org.chancery.engine.task.DrawLotTask;

/**
 * Provides {@code ${adoptResolution}}, {@code ${drawLot}}, {@code ${readGroups}}, {@code ${readNode}} and the scenario
 * sentence that sets a sandbox's node facts.
 */
public final class NodeFactsModule implements ServiceExtension, TemplateExtension, ScenarioExtension {

    private static final List<Sentence> SENTENCES =
            List.of(new Sentence(new SentenceWording("the node reports", "节点报告"), true, NodeFactsModule::simulate));

    private record SimulatedNode(Map<String, Object> facts) implements SimulatedNodeService {

        @Override
        public void set(String fact, Object value) {
            facts.put(fact, value);
        }
    }

    @Override
    public String id() {
        return "nodefacts";
    }

    @Override
    public List<TaskTemplate> taskTemplates() {
        return List.of(
                AdoptResolutionTask.TEMPLATE, DrawLotTask.TEMPLATE, ReadGroupsTask.TEMPLATE, ReadNodeTask.TEMPLATE);
    }

    @Override
    public List<Sentence> sentences() {
        return SENTENCES;
    }

    @Override
    public void register(ModuleContext c) {
        if (c.isSandbox()) {
            c.services().register(SimulatedNodeService.class, new SimulatedNode(new HashMap<>()));
        }
    }

    private static void simulate(ScenarioLine line, ScenarioContext scenario) {
        SimulatedNodeService node = scenario.service(SimulatedNodeService.class);
        ScenarioValueCodec.toVariables(line.values()).forEach((key, value) -> {
            NodeFact fact = NodeFact.find(key)
                    .orElseThrow(() -> new ScenarioStepException(
                            "scenario.one-of",
                            "word",
                            key,
                            "words",
                            Stream.of(NodeFact.values()).map(known -> known.key).toList()));
            node.set(
                    key,
                    convert(fact, value)
                            .orElseThrow(() -> new ScenarioStepException(
                                    "scenario.differs", "expected", fact.type, "found", String.valueOf(value))));
        });
    }

    /** Returns empty if the value is not of the fact's type. */
    private static Optional<?> convert(NodeFact fact, Object value) {
        Optional<Object> given = Optional.ofNullable(value);
        try {
            return switch (fact.type) {
                case NUMBER -> given.filter(Long.class::isInstance);
                case LIST -> given.filter(List.class::isInstance);
                case DATE -> given.map(day -> LocalDate.parse(day.toString()));
                default -> given.map(Object::toString);
            };
        } catch (DateTimeParseException notADate) {
            return Optional.empty();
        }
    }
}
