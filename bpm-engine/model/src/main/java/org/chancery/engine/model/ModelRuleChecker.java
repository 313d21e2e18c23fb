package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.model.FormIncludes;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.model.graph.SchemaLocationGuard;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.form.LookupExtension;
import org.operaton.bpm.model.xml.ModelParseException;

/**
 * Applies the rules that a deployment must pass before the engine parses it. Reports all findings at once, in file name
 * order, so that an analyst can fix them in one pass.
 */
public final class ModelRuleChecker {

    /** Maximum file size. A BPMN model of an entire agency is a few hundred kilobytes. */
    private static final int MAX_FILE_BYTES = 2 * 1024 * 1024;

    static final List<ModelRule> RULES = List.of(
            new NamespaceRule(),
            new ScriptRule(),
            new ClassNameRule(),
            new ExpressionRule(),
            new TaskAssignmentRule(),
            new PartyRule(),
            new WaitsForRule(),
            new StandardActionsRule(),
            new SeparationRule(),
            new FlowIdRequiredRule(),
            new ReservedNameRule(),
            new EventStartRule(),
            new NameLengthRule(),
            new ReferenceRule(),
            new UniqueKeyRule(),
            ModelRule.eachElement(ExtensionPropertyRules::checkCheckedFacts),
            ModelRule.eachElement(ExtensionPropertyRules::checkExchangedVariables),
            ModelRule.eachElement(ExtensionPropertyRules::checkRetention),
            ModelRule.eachElement(ExtensionPropertyRules::checkAssurance),
            ModelRule.eachElement(ExtensionPropertyRules::checkPlacement),
            ModelRule.eachElement(ExtensionPropertyRules::checkApplicants),
            ModelRule.eachElement(ExtensionPropertyRules::checkBoundIdentity),
            ModelRule.eachElement(ExtensionPropertyRules::checkExOfficio),
            ModelRule.eachElement(ExtensionPropertyRules::checkTaskFlags),
            ModelRule.eachElement(ExtensionPropertyRules::checkTargetDuration),
            ModelRule.eachElement(ExtensionPropertyRules::checkJurisdiction),
            ModelRule.eachElement(ExtensionPropertyRules::checkInboxColumns),
            ModelRule.eachElement(ExtensionPropertyRules::checkLetterFields),
            ModelRule.eachElement(ExtensionPropertyRules::checkMessage),
            new ConcealmentRule(),
            new PropertyNameRule(),
            new MessagePayloadRule(),
            new TemplateRule(),
            new GatewayCoverageRule(),
            DecisionRules.analyseTables(ModelCheckService.Result::errors));

    private final Set<String> handlerNames;
    private final Map<String, FieldValidator> fieldChecks;

    /**
     * @param handlerNames the service task handlers that models may call
     * @param fieldChecks the checks that form fields may reference
     */
    public ModelRuleChecker(Set<String> handlerNames, Map<String, FieldValidator> fieldChecks) {
        this.handlerNames = Set.copyOf(handlerNames);
        this.fieldChecks = Map.copyOf(fieldChecks);
    }

    /**
     * @param resources the content by file name
     * @param isDeployed tests whether a process key is already deployed
     * @return all findings; empty if the files may be passed to the engine's parser
     */
    public List<Finding> check(Map<String, byte[]> resources, Predicate<String> isDeployed) {
        List<Finding> findings = new ArrayList<>();
        ParsedDeployment files = read(resources, isDeployed, findings);
        RULES.stream().flatMap(rule -> rule.check(files)).forEach(findings::add);
        return findings;
    }

    Map<String, FieldValidator> fieldChecks() {
        return fieldChecks;
    }

    /** @param findings collects the errors in individual files */
    ParsedDeployment read(Map<String, byte[]> resources, Predicate<String> isDeployed, List<Finding> findings) {
        List<ModelFile> processes = new ArrayList<>();
        List<ModelFile> decisions = new ArrayList<>();
        Map<String, FormSchema> forms = new TreeMap<>();
        Set<String> personal = new HashSet<>();
        DataSubjectConsistencyCheck subjects = new DataSubjectConsistencyCheck();
        List<String> formFiles = new ArrayList<>();
        new TreeMap<>(resources).forEach((name, content) -> {
            if (name.length() > NameLengthRule.MAX_NAME) {
                findings.add(new Finding(name, "", "model.file-name-length", Map.of("max", NameLengthRule.MAX_NAME)));
                return;
            }
            if (content.length > MAX_FILE_BYTES) {
                findings.add(new Finding(name, "", "model.too-large", Map.of("max", MAX_FILE_BYTES)));
                return;
            }
            Optional<Finding> encoding = TextResourceParser.checkEncoding(name, content);
            if (encoding.isPresent()) {
                findings.add(encoding.get());
                return;
            }
            switch (suffix(name)) {
                case "bpmn" -> readModel(name, content, processes, findings);
                case "dmn" -> readModel(name, content, decisions, findings);
                case "form" -> formFiles.add(name);
                case "properties" -> findings.addAll(TextResourceParser.check(name, content));
                case "html" -> {} // the printing module checks templates
                default -> {
                    if (!ModelFiles.isMetadata(name) && !ModelFiles.isDeclaration(name)) {
                        findings.add(new Finding(name, "", "model.file-type", Map.of()));
                    }
                }
            }
        });
        // A form's default subject depends on the task that uses it, so forms are read last.
        Map<String, String> parties = PartyRule.formParties(PartyRule.elements(processes));
        ModelFiles formTexts =
                ModelFiles.read(formFiles.stream().collect(Collectors.toMap(name -> name, resources::get)));
        formFiles.forEach(name -> readForm(name, formTexts, parties, forms, personal, subjects, findings));
        findings.sort(Comparator.comparing(Finding::resource));
        return new ParsedDeployment(processes, decisions, forms, personal, handlerNames, isDeployed);
    }

    private static void readModel(String name, byte[] content, List<ModelFile> into, List<Finding> findings) {
        try {
            ModelFile file = ModelFile.read(name, content);
            if (name.endsWith(".bpmn")) {
                SchemaLocationGuard.check(content);
            }
            into.add(file);
        } catch (ModelParseException e) {
            findings.add(new Finding(name, "", "model.schema-location", Map.of()));
        } catch (ModelFile.UnreadableModelException e) {
            findings.add(e.finding());
        }
    }

    private void readForm(
            String name,
            ModelFiles formTexts,
            Map<String, String> parties,
            Map<String, FormSchema> forms,
            Set<String> personal,
            DataSubjectConsistencyCheck subjects,
            List<Finding> findings) {
        try {
            FormSchema form = FormSchema.parse(
                    FormIncludes.of(formTexts).resolve(formTexts.texts().get(name)), parties);
            if (form.id().length() > NameLengthRule.MAX_NAME) {
                findings.add(new Finding(
                        name, "", "model.name-length", Map.of("name", "id", "max", NameLengthRule.MAX_NAME)));
            }
            if (forms.put(form.id(), form) != null) {
                findings.add(new Finding(name, "", "model.form-twice", Map.of("key", form.id())));
            }
            form.fields().stream()
                    .filter(FormField::personal)
                    .map(FormField::key)
                    .forEach(personal::add);
            findings.addAll(subjects.check(name, form));
            form.allFields()
                    .filter(field -> (field.lookup().isPresent()
                                    || field.aids().showEntry().isPresent())
                            && EngineModules.enabled(LookupExtension.class).isEmpty())
                    .forEach(field -> findings.add(new Finding(name, field.key(), "form.lookup-module", Map.of())));
            form.allFields()
                    .filter(field -> field.check().isPresent()
                            && !fieldChecks.containsKey(field.check().get()))
                    .forEach(field -> findings.add(new Finding(
                            name,
                            field.key(),
                            "form.unknown-check",
                            Map.of("check", field.check().get()))));
        } catch (EngineException.NotPermitted e) {
            findings.add(new Finding(name, "", e.code(), e.details()));
        } catch (FormSchema.MalformedException e) {
            findings.add(new Finding(name, "", e.code(), e.details()));
        }
    }

    private static String suffix(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }
}
