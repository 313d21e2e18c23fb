package org.chancery.engine.model;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.TemplateDescriptor;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.spi.template.TaskTemplate;
import org.chancery.engine.template.TaskTemplates;
import org.w3c.dom.Element;

/**
 * Rejects extension properties that nothing would read: unknown or misplaced ones. Other tools may use any name with a
 * prefix, and workers any name that does not look like a misspelling of ours.
 */
final class PropertyNameRule implements ModelRule.ElementRule {

    private static final Set<String> OF_PROCESS = Set.of(
            ProcessMetadataParser.CHECKED_FACTS.getFirst(),
            ProcessMetadataParser.CHECKED_FACTS.getLast(),
            ProcessMetadataParser.PUBLISHED,
            ProcessMetadataParser.INBOX_COLUMNS,
            ProcessMetadataParser.REASON_FIELDS,
            ProcessMetadataParser.LETTER_ADDRESSEE,
            ProcessMetadataParser.INTERNAL_FACTS,
            ProcessMetadataParser.RESTRICTED_FACTS,
            ProcessMetadataParser.JURISDICTION,
            ProcessMetadataParser.SHARD,
            ProcessMetadataParser.RETENTION_DAYS,
            ProcessMetadataParser.OPENED_BY,
            ProcessMetadataParser.REVIEWS_APPEALS,
            ProcessMetadataParser.ASSURANCE,
            ProcessMetadataParser.PAYOUT,
            ProcessMetadataParser.AUDIENCE,
            ProcessMetadataParser.APPLICANTS,
            ProcessMetadataParser.FEATURED,
            ProcessMetadataParser.EX_OFFICIO);
    private static final Set<String> OF_WORKER = Set.of(
            ProcessMetadataParser.WORKER_INPUTS,
            ProcessMetadataParser.PERSONAL_WORKER_INPUTS,
            ProcessMetadataParser.WORKER_RESULTS);
    private static final Set<String> OTHERS = Set.of(
            ModelStepParser.TARGET,
            ModelStepParser.OPTIONAL,
            PartyRule.PARTY,
            WaitsForRule.WAITS_FOR,
            StandardActionsRule.PROPERTY,
            SeparationRule.SEPARATE_FROM,
            SeparationRule.DRAWN_BY,
            SeparationRule.SUBGROUP_FROM,
            SeparationRule.CORRECTION_NOTICE,
            ProcessMetadataParser.OPENS_DOCUMENTS,
            ProcessMetadataParser.REVIEWS_DOCUMENT,
            ProcessMetadataParser.INVITES_PARTY,
            ProcessMetadataParser.ANONYMOUS_TO,
            MessageDeclarationParser.FIELDS,
            MessageDeclarationParser.RECIPIENT,
            DisclosureAnalyzer.DISCLOSES,
            "legalBasis",
            "purpose");
    private static final Set<String> OF_TEMPLATES = TaskTemplates.all().stream()
            .flatMap(PropertyNameRule::propertyNames)
            .collect(Collectors.toSet());
    private static final List<String> ALL = Stream.of(OF_PROCESS, OF_WORKER, OF_TEMPLATES, OTHERS)
            .flatMap(Set::stream)
            .sorted()
            .toList();

    @Override
    public Stream<Finding> check(ParsedDeployment files, ModelFile file, Element property) {
        String name = property.getAttribute("name");
        if (!BpmnDom.isExtension(property, "property") || name.isEmpty() || name.contains(":")) {
            return Stream.empty();
        }
        Element owner = BpmnDom.owner(property).orElse(file.root());
        boolean worker = Stream.concat(
                        Stream.of(owner),
                        file.graph().nodeOf(owner).flatMap(node -> node.definition("message")).stream())
                .anyMatch(part -> BpmnDom.extension(part, "type").isPresent());
        if (OF_PROCESS.contains(name) && !BpmnDom.is(owner, "process") || OF_WORKER.contains(name) && !worker) {
            return Stream.of(ModelRule.finding(
                    file,
                    property,
                    OF_WORKER.contains(name) ? "model.worker-property" : "model.process-property",
                    Map.of("name", name)));
        }
        List<String> ofTemplate = TemplateRule.calledTemplate(owner).stream()
                .flatMap(PropertyNameRule::propertyNames)
                .toList();
        if (!ofTemplate.isEmpty() && OF_TEMPLATES.contains(name) && !ofTemplate.contains(name)) {
            return Stream.of(ModelRule.finding(
                    file,
                    property,
                    "model.unknown-property",
                    Map.of("name", name, "known", String.join(", ", ofTemplate))));
        }
        List<String> similar = ALL.stream()
                .filter(known -> isSimilar(name.toLowerCase(Locale.ROOT), known.toLowerCase(Locale.ROOT)))
                .toList();
        return ALL.contains(name) || worker && similar.isEmpty()
                ? Stream.empty()
                : Stream.of(ModelRule.finding(
                        file,
                        property,
                        "model.unknown-property",
                        Map.of("name", name, "known", String.join(", ", similar.isEmpty() ? ALL : similar))));
    }

    /** Returns whether the names differ in one place only: by one character, or by two if they are long. */
    private static boolean isSimilar(String name, String known) {
        int start = Arrays.mismatch(name.toCharArray(), known.toCharArray());
        int rest = Math.max(name.length(), known.length()) - start - (known.length() > 9 ? 2 : 1);
        return start < 0
                || rest <= 0
                || start + rest <= Math.min(name.length(), known.length())
                        && name.endsWith(known.substring(known.length() - rest));
    }

    private static Stream<String> propertyNames(TaskTemplate template) {
        return template.properties().stream().map(TemplateDescriptor.Property::name);
    }
}
