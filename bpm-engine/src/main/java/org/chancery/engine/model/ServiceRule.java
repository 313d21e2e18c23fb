package org.chancery.engine.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.Ratings;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work.Effects;
import org.w3c.dom.Element;

/**
 * Checks the obligations of a public service, meaning a process with a start form: both legal clocks, a public status,
 * a rating, and human review of every rejection (个人信息保护法 Art 24; GDPR Art 22).
 */
final class ServiceRule implements Rule {

    private static final Set<Status> UNDER_WAY = Set.of(Status.OPEN, Status.SUPPLEMENT_ASKED);

    private final Map<String, Effects> works = new HashMap<>();

    ServiceRule(List<ServiceBundle> shipped) {
        shipped.forEach(service -> service.works().forEach((name, work) -> works.put(name, work.effects())));
    }

    @Override
    public Stream<Finding> check(Files files) {
        Map<String, Element> processes = new HashMap<>();
        Map<Element, ModelFile> fileOf = new HashMap<>();
        Map<String, Template> templates = new HashMap<>();
        for (ModelFile file : files.processes()) {
            fileOf.put(file.root(), file);
            processes(file).forEach(process -> {
                processes.put(process.getAttribute("id"), process);
                TemplateRule.of(process).forEach((id, template) -> templates.put(file.name() + "#" + id, template));
            });
        }
        Function<Element, ModelFile> file =
                at -> fileOf.get(at.getOwnerDocument().getDocumentElement());
        Function<Element, Stream<Effects>> effects = at -> Stream.concat(
                Optional.ofNullable(templates.get(file.apply(at).name() + "#" + at.getAttribute("id")))
                        .map(Template::effects)
                        .stream(),
                called(at).flatMap(name -> Stream.ofNullable(works.get(name))));
        boolean followedUp =
                processes.containsKey(Ratings.FOLLOW_UP) || files.known().test(Ratings.FOLLOW_UP);
        Ways.Effort effort = new Ways.Effort();
        Function<Element, Stream<Fault>> faults = process -> {
            try {
                return new Service(process, new Ways(process, processes, effort), effects).faults(followedUp).stream();
            } catch (Ways.TooIntricate unknown) {
                return Stream.of(new Fault(process, "service.too-intricate"));
            }
        };
        return files.processes().stream()
                .flatMap(ServiceRule::processes)
                .filter(ServiceRule::isService)
                .flatMap(faults)
                .distinct()
                .map(fault -> Rule.finding(file.apply(fault.at()), fault.at(), fault.code(), Map.of()));
    }

    private record Fault(Element at, String code) {}

    private record Service(Element process, Ways ways, Function<Element, Stream<Effects>> effects) {

        List<Fault> faults(boolean followedUp) {
            Set<Element> all = ways.reached(ways.starts(), at -> false);
            return Stream.of(clocks(all), statuses(), rating(all, followedUp), refusals(all))
                    .flatMap(Function.identity())
                    .toList();
        }

        /** The clock must start before any department receives the case. */
        private Stream<Fault> clocks(Set<Element> all) {
            if (all.stream().noneMatch(this::startsClock)) {
                return Stream.of(new Fault(process, "service.no-clock"));
            }
            return ways.reached(ways.starts(), this::startsClock).stream()
                    .filter(ServiceRule::isOfADepartment)
                    .limit(1)
                    .map(task -> new Fault(task, "service.before-clock"));
        }

        private Stream<Fault> statuses() {
            return ways.endsWithout(this::settles).stream().map(end -> new Fault(end, "service.no-status"));
        }

        /** The engine offers a rating when a case ends, and passes a poor one to the follow-up process. */
        private Stream<Fault> rating(Set<Element> all, boolean followedUp) {
            if (all.stream().noneMatch(at -> Bpmn.is(at, "endEvent") && at.getParentNode() == process)) {
                return Stream.of(new Fault(process, "service.never-rated"));
            }
            return followedUp ? Stream.empty() : Stream.of(new Fault(process, "service.no-follow-up"));
        }

        /** A department's task must lie between an automatic trigger and the rejection, or be reachable afterwards. */
        private Stream<Fault> refusals(Set<Element> all) {
            List<Element> machines = Stream.of(
                            ways.starts().stream(),
                            all.stream().filter(at -> Bpmn.is(at, "businessRuleTask")),
                            all.stream().filter(ServiceRule::isOfADepartment).flatMap(ways::befalling))
                    .flatMap(Function.identity())
                    .toList();
            return ways.reached(machines, ServiceRule::isOfADepartment).stream()
                    .filter(at ->
                            effects.apply(at).anyMatch(one -> one.statuses().contains(Status.REFUSED)))
                    .filter(at ->
                            ways.reached(List.of(at), none -> false).stream().noneMatch(ServiceRule::isOfADepartment))
                    .map(at -> new Fault(at, "service.refused-by-machine"));
        }

        private boolean startsClock(Element at) {
            return effects.apply(at).anyMatch(Effects::startsClock);
        }

        private boolean settles(Element at) {
            return effects.apply(at)
                    .map(Effects::statuses)
                    .anyMatch(statuses -> !statuses.isEmpty() && Collections.disjoint(statuses, UNDER_WAY));
        }
    }

    /** Returns the handlers called by the step, its event definition or its listeners. */
    private static Stream<String> called(Element step) {
        Stream<Element> parts = Bpmn.children(step)
                .filter(part -> Bpmn.is(part, "extensionElements") || Bpmn.is(part, "messageEventDefinition"))
                .flatMap(Bpmn::all);
        return Stream.concat(Stream.of(step), parts).flatMap(at -> TemplateRule.called(at).stream());
    }

    private static boolean isOfADepartment(Element at) {
        return Bpmn.is(at, "userTask") && Bpmn.extension(at, "candidateGroups").isPresent();
    }

    private static boolean isService(Element process) {
        return Bpmn.children(process)
                .anyMatch(
                        at -> Bpmn.is(at, "startEvent") && FormReference.of(at).isPresent());
    }

    private static Stream<Element> processes(ModelFile file) {
        return Bpmn.children(file.root()).filter(at -> Bpmn.is(at, "process"));
    }
}
