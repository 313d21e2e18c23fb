package org.chancery.engine.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler.Effects;
import org.chancery.engine.model.dom.BpmnDom;
import org.w3c.dom.Element;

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
        Map<String, Element> processes = new HashMap<>();
        Map<Element, ModelFile> fileOf = new HashMap<>();
        Map<String, TemplateHandler> templates = new HashMap<>();
        for (ModelFile file : files.processes()) {
            fileOf.put(file.root(), file);
            processes(file).forEach(process -> {
                processes.put(process.getAttribute("id"), process);
                TemplateRule.parseAll(process)
                        .forEach((id, template) -> templates.put(file.name() + "#" + id, template));
            });
        }
        Function<Element, ModelFile> file =
                element -> fileOf.get(element.getOwnerDocument().getDocumentElement());
        Function<Element, Stream<Effects>> effects = element -> Stream.concat(
                Optional.ofNullable(templates.get(file.apply(element).name() + "#" + element.getAttribute("id")))
                        .map(TemplateHandler::effects)
                        .stream(),
                calledHandlers(element).flatMap(name -> Stream.ofNullable(handlerEffects.get(name))));
        List<String> missingFollowUps = followUps.stream()
                .filter(key ->
                        !processes.containsKey(key) && !files.isDeployed().test(key))
                .toList();
        ReachabilityGraph.Budget budget = new ReachabilityGraph.Budget();
        Function<Element, Stream<Violation>> violations = process -> {
            try {
                return new ServiceCheck(process, new ReachabilityGraph(process, processes, budget), effects)
                        .violations(missingFollowUps).stream();
            } catch (ReachabilityGraph.BudgetExceededException unknown) {
                return Stream.of(new Violation(process, "service.too-intricate"));
            }
        };
        return files.processes().stream()
                .flatMap(PublicServiceRule::processes)
                .filter(PublicServiceRule::isService)
                .flatMap(violations)
                .distinct()
                .map(violation -> ModelRule.finding(
                        file.apply(violation.element()), violation.element(), violation.code(), violation.details()));
    }

    private record Violation(Element element, String code, Map<String, Object> details) {

        Violation(Element element, String code) {
            this(element, code, Map.of());
        }
    }

    private record ServiceCheck(Element process, ReachabilityGraph graph, Function<Element, Stream<Effects>> effects) {

        List<Violation> violations(List<String> missingFollowUps) {
            Set<Element> all = graph.reachableFrom(graph.starts(), element -> false);
            return Stream.of(checkClocks(all), checkStatuses(), checkEnd(all, missingFollowUps), checkRejections(all))
                    .flatMap(Function.identity())
                    .toList();
        }

        /** The clock must start before any department receives the case. */
        private Stream<Violation> checkClocks(Set<Element> all) {
            if (all.stream().noneMatch(this::startsClock)) {
                return Stream.of(new Violation(process, "service.no-clock"));
            }
            return graph.reachableFrom(graph.starts(), this::startsClock).stream()
                    .filter(PublicServiceRule::isDepartmentTask)
                    .limit(1)
                    .map(task -> new Violation(task, "service.before-clock"));
        }

        private Stream<Violation> checkStatuses() {
            return graph.endsWithout(this::setsFinalStatus).stream()
                    .map(end -> new Violation(end, "service.no-status"));
        }

        private Stream<Violation> checkEnd(Set<Element> all, List<String> missingFollowUps) {
            if (all.stream()
                    .noneMatch(element -> BpmnDom.is(element, "endEvent") && element.getParentNode() == process)) {
                return Stream.of(new Violation(process, "service.never-ends"));
            }
            return missingFollowUps.stream()
                    .map(key -> new Violation(process, "service.no-follow-up", Map.of("process", key)));
        }

        /** A department's task must lie between an automatic trigger and the rejection, or be reachable afterwards. */
        private Stream<Violation> checkRejections(Set<Element> all) {
            List<Element> automaticTriggers = Stream.of(
                            graph.starts().stream(),
                            all.stream().filter(element -> BpmnDom.is(element, "businessRuleTask")),
                            all.stream()
                                    .filter(PublicServiceRule::isDepartmentTask)
                                    .flatMap(graph::externalBoundaryEvents))
                    .flatMap(Function.identity())
                    .toList();
            return graph.reachableFrom(automaticTriggers, PublicServiceRule::isDepartmentTask).stream()
                    .filter(element -> effects.apply(element)
                            .anyMatch(one -> one.statuses().contains(Status.REFUSED)))
                    .filter(element -> graph.reachableFrom(List.of(element), none -> false).stream()
                            .noneMatch(PublicServiceRule::isDepartmentTask))
                    .map(element -> new Violation(element, "service.refused-by-machine"));
        }

        private boolean startsClock(Element element) {
            return effects.apply(element).anyMatch(Effects::startsClock);
        }

        private boolean setsFinalStatus(Element element) {
            return effects.apply(element)
                    .map(Effects::statuses)
                    .anyMatch(statuses -> !statuses.isEmpty() && Collections.disjoint(statuses, IN_PROGRESS));
        }
    }

    /** Returns the handlers called by the step, its event definition or its listeners. */
    private static Stream<String> calledHandlers(Element step) {
        Stream<Element> parts = BpmnDom.children(step)
                .filter(part -> BpmnDom.is(part, "extensionElements") || BpmnDom.is(part, "messageEventDefinition"))
                .flatMap(BpmnDom::walk);
        return Stream.concat(Stream.of(step), parts).flatMap(element -> TemplateRule.calledHandler(element).stream());
    }

    private static boolean isDepartmentTask(Element element) {
        return BpmnDom.is(element, "userTask")
                && BpmnDom.extension(element, "candidateGroups").isPresent();
    }

    private static boolean isService(Element process) {
        return BpmnDom.children(process)
                .anyMatch(element -> BpmnDom.is(element, "startEvent")
                        && FormReference.of(element).isPresent());
    }

    private static Stream<Element> processes(ModelFile file) {
        return BpmnDom.children(file.root()).filter(element -> BpmnDom.is(element, "process"));
    }
}
