package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler.Effects;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnNode;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.spi.template.TemplateTask;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * Checks the obligations of a public service, meaning a process with a start form: both legal clocks, a public status,
 * a reachable end, and human review of every rejection (个人信息保护法 Art 24; GDPR Art 22).
 */
final class PublicServiceRule implements ModelRule {

    private static final Set<Status> IN_PROGRESS = Set.of(Status.OPEN, Status.SUPPLEMENT_ASKED);

    private final Map<String, Effects> handlerEffects = new HashMap<>();
    private final List<String> followUps;

    /** @param followUps the keys of the processes that modules may start once a case has ended */
    PublicServiceRule(List<ServiceBundle> bundles, List<String> followUps) {
        this.followUps = followUps;
        bundles.forEach(
                service -> service.handlers().forEach((name, handler) -> handlerEffects.put(name, handler.effects())));
    }

    @Override
    public Stream<Finding> check(ParsedDeployment files) {
        Map<String, BpmnScope> processes = new HashMap<>();
        Map<Node, ModelFile> fileOf = new HashMap<>();
        List<BpmnScope> services = new ArrayList<>();
        for (ModelFile file : files.processes()) {
            fileOf.put(file.root().getOwnerDocument(), file);
            file.graph().processes().map(file.graph()::scopeOf).forEach(process -> {
                processes.put(process.element().getAttribute("id"), process);
                if (isService(process)) {
                    services.add(process);
                }
            });
        }
        Map<BpmnNode, List<Effects>> cache = new HashMap<>();
        Function<BpmnNode, Stream<Effects>> effects = node -> cache.computeIfAbsent(node, this::effectsOf).stream();
        List<String> missingFollowUps = followUps.stream()
                .filter(key ->
                        !processes.containsKey(key) && !files.isDeployed().test(key))
                .toList();
        ReachabilityGraph.Budget budget = new ReachabilityGraph.Budget();
        Function<BpmnScope, Stream<Violation>> violations = process -> {
            try {
                return new ServiceCheck(process, new ReachabilityGraph(process, processes, budget), effects)
                        .violations(missingFollowUps).stream();
            } catch (ReachabilityGraph.BudgetExceededException unknown) {
                return Stream.of(new Violation(process.element(), "service.too-complex"));
            }
        };
        return services.stream()
                .flatMap(violations)
                .distinct()
                .map(found -> ModelRule.finding(
                        fileOf.get(found.element().getOwnerDocument()),
                        found.element(),
                        found.code(),
                        found.details()));
    }

    private record Violation(Element element, String code, Map<String, Object> details) {

        Violation(Element element, String code) {
            this(element, code, Map.of());
        }
    }

    private record ServiceCheck(
            BpmnScope process, ReachabilityGraph graph, Function<BpmnNode, Stream<Effects>> effects) {

        List<Violation> violations(List<String> missingFollowUps) {
            Set<BpmnNode> all = graph.reachableFrom(graph.starts(), node -> false);
            return Stream.of(checkClocks(all), checkStatuses(), checkEnd(all, missingFollowUps), checkRejections(all))
                    .flatMap(Function.identity())
                    .toList();
        }

        /** The clock must start before any department receives the case. */
        private Stream<Violation> checkClocks(Set<BpmnNode> all) {
            if (all.stream().noneMatch(this::startsClock)) {
                return Stream.of(new Violation(process.element(), "service.no-clock"));
            }
            return graph.reachableFrom(graph.starts(), this::startsClock).stream()
                    .filter(PublicServiceRule::isDepartmentTask)
                    .limit(1)
                    .map(task -> new Violation(task.element(), "service.before-clock"));
        }

        private Stream<Violation> checkStatuses() {
            return graph.endsWithout(this::setsFinalStatus).stream()
                    .map(end -> new Violation(end.element(), "service.no-status"));
        }

        private Stream<Violation> checkEnd(Set<BpmnNode> all, List<String> missingFollowUps) {
            if (all.stream().noneMatch(node -> node.is("endEvent") && node.scope() == process)) {
                return Stream.of(new Violation(process.element(), "service.never-ends"));
            }
            return missingFollowUps.stream()
                    .map(key -> new Violation(process.element(), "service.no-follow-up", Map.of("process", key)));
        }

        /** A department's task must lie between an automatic trigger and the rejection, or be reachable afterwards. */
        private Stream<Violation> checkRejections(Set<BpmnNode> all) {
            List<BpmnNode> automaticTriggers = Stream.of(
                            graph.starts().stream(),
                            all.stream().filter(node -> node.is("businessRuleTask")),
                            all.stream()
                                    .filter(PublicServiceRule::isDepartmentTask)
                                    .flatMap(graph::externalBoundaryEvents))
                    .flatMap(Function.identity())
                    .toList();
            return graph.reachableFrom(automaticTriggers, PublicServiceRule::isDepartmentTask).stream()
                    .filter(node ->
                            effects.apply(node).anyMatch(one -> one.statuses().contains(Status.REFUSED)))
                    .filter(node -> graph.reachableFrom(List.of(node), none -> false).stream()
                            .noneMatch(PublicServiceRule::isDepartmentTask))
                    .map(node -> new Violation(node.element(), "service.refused-by-machine"));
        }

        private boolean startsClock(BpmnNode node) {
            return effects.apply(node).anyMatch(Effects::startsClock);
        }

        private boolean setsFinalStatus(BpmnNode node) {
            return effects.apply(node)
                    .map(Effects::statuses)
                    .anyMatch(statuses -> !statuses.isEmpty() && Collections.disjoint(statuses, IN_PROGRESS));
        }
    }

    private List<Effects> effectsOf(BpmnNode step) {
        return Stream.concat(
                        TemplateRule.tryParse(step.element()).map(TemplateTask::effects).stream(),
                        calledHandlers(step.element()).flatMap(name -> Stream.ofNullable(handlerEffects.get(name))))
                .toList();
    }

    /** Returns the handlers called by the step, its event definition or its listeners. */
    private static Stream<String> calledHandlers(Element step) {
        Stream<Element> parts = BpmnDom.children(step)
                .filter(part -> BpmnDom.is(part, "extensionElements") || BpmnDom.is(part, "messageEventDefinition"))
                .flatMap(BpmnDom::walk);
        return Stream.concat(Stream.of(step), parts).flatMap(element -> TemplateRule.calledHandler(element).stream());
    }

    private static boolean isDepartmentTask(BpmnNode node) {
        return node.is("userTask")
                && BpmnDom.extension(node.element(), "candidateGroups").isPresent();
    }

    private static boolean isService(BpmnScope process) {
        return process.starts().stream()
                .anyMatch(start -> BpmnDom.formKey(start.element()).isPresent());
    }
}
