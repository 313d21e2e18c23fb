package org.chancery.engine.deployment;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.FormIncludes;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.model.ControlTermScanner;
import org.chancery.engine.model.ModelFile;
import org.chancery.engine.model.ProcessMetadataParser;
import org.chancery.engine.model.TextResourceParser;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.ledger.Sha256;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.repository.DecisionDefinition;
import org.operaton.bpm.engine.repository.Deployment;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.repository.Resource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the parsed files of deployments. Deployments are immutable and their ids are never reused, so entries stay
 * valid even when the node loses leadership.
 */
public final class DeploymentResourceCache {

    private static final Logger LOG = LoggerFactory.getLogger(DeploymentResourceCache.class);

    private static final Pattern MESSAGE_BUNDLE = Pattern.compile(".*_(en|zh_CN)\\.properties");

    private final RepositoryService repository;
    private final Map<String, Map<String, byte[]>> deployments = new ConcurrentHashMap<>();
    private final Map<String, Map<String, byte[]>> definitions = new ConcurrentHashMap<>();
    private final Map<String, ProcessMetadata> processes = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> controlTerms = new ConcurrentHashMap<>();
    private final Map<String, FormSchema> forms = new ConcurrentHashMap<>();
    private final Map<String, FormIncludes> includes = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> messages = new ConcurrentHashMap<>();

    public DeploymentResourceCache(RepositoryService repository) {
        this.repository = repository;
    }

    /** Clears the cache, in case it was filled from corrupt rows. */
    public void clear() {
        List.of(deployments, definitions, processes, controlTerms, forms, includes, messages)
                .forEach(Map::clear);
    }

    /** Returns the parsed process of a definition. */
    public ProcessMetadata process(String definitionId) {
        return getOrLoad(processes, definitionId, id -> {
            ProcessDefinition definition = repository.getProcessDefinition(id);
            return ProcessMetadataParser.parse(
                    parseModel(definition, definition.getResourceName()), definition.getKey());
        });
    }

    /** Returns a superset of the variables that control the steps of a definition. */
    public Set<String> controlTerms(String definitionId) {
        return scanTerms(definitionId, "", ControlTermScanner::scan);
    }

    /** Returns a superset of the variables and fields on which a case has relied once it has reached a step. */
    public Set<String> stepTerms(String definitionId, String stepId) {
        return scanTerms(
                definitionId, stepId, (process, decisions) -> ControlTermScanner.scanStep(process, stepId, decisions));
    }

    private Set<String> scanTerms(
            String definitionId, String stepId, BiFunction<BpmnScope, Stream<ModelFile>, Set<String>> scanner) {
        return getOrLoad(controlTerms, definitionId + "/" + stepId, key -> {
            ProcessDefinition definition = repository.getProcessDefinition(definitionId);
            Stream<ModelFile> decisions = files(definition.getDeploymentId()).keySet().stream()
                    .filter(name -> name.endsWith(".dmn"))
                    .map(name -> parseModel(definition, name));
            ModelFile file = parseModel(definition, definition.getResourceName());
            return scanner.apply(file.graph().process(definition.getKey()).orElseThrow(), decisions);
        });
    }

    private ModelFile parseModel(ProcessDefinition definition, String name) {
        return ModelFile.readDeployed(name, files(definition.getDeploymentId()).get(name));
    }

    /** Unlike {@code computeIfAbsent}, holds no lock while the database is read. */
    private static <T> T getOrLoad(Map<String, T> cache, String key, Function<String, T> loader) {
        T value = cache.get(key);
        if (value == null) {
            value = loader.apply(key);
            cache.put(key, value);
        }
        return value;
    }

    /** Returns a parsed form from the definition's deployment. */
    public FormSchema form(String definitionId, String formKey) {
        return forms.computeIfAbsent(definitionId + "/" + formKey, key -> {
            String deploymentId = repository.getProcessDefinition(definitionId).getDeploymentId();
            return formText(deploymentId, formKey)
                    .map(text -> parseForm(text, process(definitionId).formParties()))
                    .orElseThrow(() -> new EngineException.NotFound("form", formKey));
        });
    }

    /** Returns the keys of the fields that are editable in any form of the process. Read-only fields are derived. */
    public Set<String> editableFields(String definitionId) {
        ProcessMetadata process = process(definitionId);
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .distinct()
                .flatMap(form -> form(definitionId, form).fields().stream())
                .filter(field -> !field.readOnly())
                .map(FormField::key)
                .collect(Collectors.toSet());
    }

    /** Finds a form schema by key or, for older Modeler references, by file name. It has its included sections. */
    Optional<String> formText(String deploymentId, String formKey) {
        return findFormFile(deploymentId, formKey)
                .map(text -> getOrLoad(includes, deploymentId, id -> FormIncludes.of(ModelFiles.read(files(id))))
                        .resolve(text));
    }

    /** Returns the hash by which records name a form: that of its file, without the sections that it includes. */
    public String formHash(String definitionId, String formKey) {
        return Sha256.base64Url(
                findFormFile(repository.getProcessDefinition(definitionId).getDeploymentId(), formKey)
                        .orElseThrow());
    }

    private Optional<String> findFormFile(String deploymentId, String formKey) {
        Optional<String> byFile = text(deploymentId, formKey + ".form");
        if (byFile.isPresent() && parseForm(byFile.get(), Map.of()).id().equals(formKey)) {
            return byFile;
        }
        return files(deploymentId).entrySet().stream()
                .filter(file -> file.getKey().endsWith(".form"))
                .map(file -> new String(file.getValue(), StandardCharsets.UTF_8))
                .filter(schema -> parseForm(schema, Map.of()).id().equals(formKey))
                .findFirst()
                .or(() -> byFile);
    }

    Optional<String> text(String deploymentId, String file) {
        return Optional.ofNullable(files(deploymentId).get(file))
                .map(content -> new String(content, StandardCharsets.UTF_8));
    }

    /** Returns the messages in a file. If it is unreadable, returns none, so pages show ids instead of failing. */
    Map<String, String> messages(String deploymentId, String file) {
        return messages.computeIfAbsent(
                deploymentId + "/" + file,
                key -> text(deploymentId, file)
                        .map(content -> parseMessages(key, content))
                        .orElse(Map.of()));
    }

    private static Map<String, String> parseMessages(String name, String content) {
        try {
            return TextResourceParser.parseProperties(content);
        } catch (TextResourceParser.MalformedPropertiesException e) {
            LOG.warn("The message bundle {} cannot be read ({}); screens show ids instead", name, e.getMessage());
            return Map.of();
        }
    }

    /** Returns the model file and message bundles, by name, that a third party needs to read a case. */
    public Map<String, String> displayResources(String definitionId) {
        ProcessDefinition definition = repository.getProcessDefinition(definitionId);
        Map<String, String> resources = new HashMap<>();
        files(definition.getDeploymentId()).forEach((name, content) -> {
            if (name.equals(definition.getResourceName())
                    || MESSAGE_BUNDLE.matcher(name).matches()) {
                resources.put(name, new String(content, StandardCharsets.UTF_8));
            }
        });
        return resources;
    }

    /** Returns the deployment time that the engine stored. */
    public Instant deployedAt(String definitionId) {
        String deployment = repository.getProcessDefinition(definitionId).getDeploymentId();
        return repository
                .createDeploymentQuery()
                .deploymentId(deployment)
                .singleResult()
                .getDeploymentTime()
                .toInstant();
    }

    public ModelRevisionRef.DeployedVersion version(String definitionId) {
        ProcessDefinition definition = repository.getProcessDefinition(definitionId);
        return new ModelRevisionRef.DeployedVersion(definition.getKey(), definition.getVersion());
    }

    /** Returns the SHA-256 of the definition's file, as used in records. */
    public String modelHash(String definitionId) {
        return sha256(repository.getProcessDefinition(definitionId));
    }

    String sha256(ProcessDefinition definition) {
        return RecordDigests.hash(files(definition.getDeploymentId()).get(definition.getResourceName()));
    }

    Optional<byte[]> findByHash(String sha256) {
        return repository.createDeploymentQuery().list().stream()
                .map(Deployment::getId)
                .flatMap(id -> files(id).values().stream())
                .filter(content -> RecordDigests.hash(content).equals(sha256))
                .findFirst();
    }

    /** Finds the file of a deployed process or decision by its hash. */
    Optional<byte[]> findDefinitionByHash(String sha256) {
        return repository.createDeploymentQuery().list().stream()
                .map(deployment -> getOrLoad(definitions, deployment.getId(), this::loadDefinitions))
                .flatMap(byHash -> Stream.ofNullable(byHash.get(sha256)))
                .findFirst();
    }

    /** Returns the definition files of a deployment by hash. */
    private Map<String, byte[]> loadDefinitions(String deploymentId) {
        Stream<String> processes = repository.createProcessDefinitionQuery().deploymentId(deploymentId).list().stream()
                .map(ProcessDefinition::getResourceName);
        Stream<String> decisions = repository.createDecisionDefinitionQuery().deploymentId(deploymentId).list().stream()
                .map(DecisionDefinition::getResourceName);
        Map<String, byte[]> byHash = new HashMap<>();
        Stream.concat(processes, decisions)
                .map(files(deploymentId)::get)
                .forEach(file -> byHash.put(RecordDigests.hash(file), file));
        return byHash;
    }

    /** Returns the files that were deployed with a definition, by name. Callers must not change them. */
    public Map<String, byte[]> resources(String definitionId) {
        return files(repository.getProcessDefinition(definitionId).getDeploymentId());
    }

    Map<String, byte[]> files(String deploymentId) {
        return getOrLoad(
                deployments,
                deploymentId,
                id -> repository.getDeploymentResources(id).stream()
                        .collect(Collectors.toUnmodifiableMap(
                                Resource::getName, Resource::getBytes, (first, last) -> last)));
    }

    private static FormSchema parseForm(String text, Map<String, String> parties) {
        try {
            return FormSchema.parse(text, parties);
        } catch (FormSchema.MalformedException e) {
            throw new EngineException.Failed("deployed form cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the start form and the task forms of a process, in file order. */
    public Stream<FormSchema> forms(String definitionId) {
        ProcessMetadata process = process(definitionId);
        return Stream.concat(process.startForm().stream(), process.taskForms().values().stream())
                .distinct()
                .map(key -> form(definitionId, key));
    }

    /** Returns a file that was deployed together with the process version. */
    public Optional<String> findFile(String definitionId, String file) {
        return text(repository.getProcessDefinition(definitionId).getDeploymentId(), file);
    }
}
