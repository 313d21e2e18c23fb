package org.chancery.engine.deployment;

import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.api.model.DecisionResult;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.impl.ProcessDefinitionQueryImpl;
import org.operaton.bpm.engine.impl.context.Context;
import org.operaton.bpm.engine.repository.Deployment;
import org.operaton.bpm.engine.repository.DeploymentBuilder;
import org.operaton.bpm.engine.repository.ProcessApplicationDeployment;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.repository.ProcessDefinitionQuery;

/** Provides the deployed models from the engine's repository. */
public final class DefaultModelService implements DeployedModels {

    private static final Map<String, String> BUNDLE_SUFFIXES = Map.of("zh-CN", "zh_CN", "en", "en");

    private final ProcessEngine engine;
    private final RepositoryService repository;
    private final TransactionRunner transactions;
    private final DeploymentResourceCache files;
    private final ActiveDecisionEvaluator decisions;

    public DefaultModelService(ProcessEngine engine, TransactionRunner transactions) {
        this.engine = engine;
        this.repository = engine.getRepositoryService();
        this.transactions = transactions;
        this.files = new DeploymentResourceCache(repository);
        this.decisions = new ActiveDecisionEvaluator(repository);
    }

    /** The parsed files of deployed definitions. */
    public DeploymentResourceCache files() {
        return files;
    }

    /** Clears the cached files, in case they were read from corrupt rows. */
    public void clearCache() {
        files.clear();
    }

    @Override
    public List<Service> services() {
        return list(repository
                        .createProcessDefinitionQuery()
                        .withoutTenantId()
                        .latestVersion()
                        .active())
                .stream()
                .flatMap(definition -> toService(definition).stream())
                .sorted(Comparator.comparing(Service::key))
                .toList();
    }

    /** Returns the current version of the process that reviews appeals; of several, the first by key. */
    public Optional<ProcessDefinition> findAppealProcess() {
        return list(repository
                        .createProcessDefinitionQuery()
                        .withoutTenantId()
                        .latestVersion()
                        .active())
                .stream()
                .filter(definition -> files.process(definition.getId()).reviewsAppeals())
                .min(Comparator.comparing(ProcessDefinition::getKey));
    }

    private Optional<Service> toService(ProcessDefinition definition) {
        ProcessMetadata process = files.process(definition.getId());
        return process.startForm().filter(form -> !process.reviewsAppeals()).map(form -> {
            Map<String, String> titles = new HashMap<>();
            Map<String, String> summaries = new HashMap<>();
            BUNDLE_SUFFIXES.keySet().forEach(language -> {
                Map<String, String> texts = texts(definition.getId(), language);
                String name = Optional.ofNullable(definition.getName()).orElse(definition.getKey());
                titles.put(language, texts.getOrDefault("title", name));
                summaries.put(language, texts.getOrDefault("summary", ""));
            });
            return new Service(
                    definition.getKey(),
                    definition.getId(),
                    definition.getVersion(),
                    titles,
                    summaries,
                    form,
                    process.placement(),
                    process.applicants());
        });
    }

    @Override
    public List<Version> versions() {
        return list(repository.createProcessDefinitionQuery()).stream()
                .map(this::toVersion)
                .sorted(Comparator.comparing(Version::deployedAt)
                        .thenComparing(Version::version)
                        .reversed())
                .toList();
    }

    @Override
    public Version version(String definitionId) {
        return toVersion(requireDefinition(definitionId));
    }

    @Override
    public Optional<String> findLatestDefinitionId(String processKey) {
        String sql = "select ID_ from ACT_RE_PROCDEF where KEY_ = ? and TENANT_ID_ is null"
                + " order by VERSION_ desc fetch first 1 rows only";
        return transactions.run(connection -> Jdbc.first(connection, sql, row -> row.getString(1), processKey));
    }

    /** Unlike the query's own method, it does not parse each model to find its description. */
    private List<ProcessDefinition> list(ProcessDefinitionQuery query) {
        return transactions.run(connection -> Context.getCommandContext()
                .getProcessDefinitionManager()
                .findProcessDefinitionsByQueryCriteria((ProcessDefinitionQueryImpl) query, null));
    }

    private Version toVersion(ProcessDefinition definition) {
        Deployment deployment = repository
                .createDeploymentQuery()
                .deploymentId(definition.getDeploymentId())
                .singleResult();
        return new Version(
                definition.getKey(),
                definition.getId(),
                definition.getVersion(),
                files.sha256(definition),
                Instant.ofEpochMilli(deployment.getDeploymentTime().getTime()),
                new CaseHistoryService(engine).findDeployer(deployment.getId()).orElse(""));
    }

    @Override
    public List<Version> deploy(Actor actor, String name, Map<String, byte[]> resources) {
        DeploymentGuard.requirePermission(Optional.of(actor));
        return ActorContext.runAs(actor, () -> deploy(name, resources));
    }

    /** Deploys as the current actor, or as the node itself if there is none. */
    public List<Version> deploy(String name, Map<String, byte[]> resources) {
        String deployed = deployFiles(name, resources);
        return list(repository.createProcessDefinitionQuery().deploymentId(deployed)).stream()
                .map(this::toVersion)
                .toList();
    }

    /** Like {@link #deploy(String, Map)}, but faster, because it returns only the deployment id. */
    public String deployFiles(String name, Map<String, byte[]> resources) {
        return transactions.run(connection -> insert(name, resources));
    }

    /** @return the deployment id; that of an existing deployment if nothing has changed */
    private String insert(String name, Map<String, byte[]> resources) {
        engine.getIdentityService()
                .setAuthenticatedUserId(
                        ActorContext.current().map(Actor::personId).orElse(null));
        try {
            DeploymentBuilder deployment = repository
                    .createDeployment()
                    .name(name)
                    // duplicate filtering requires this source
                    .source(ProcessApplicationDeployment.PROCESS_APPLICATION_DEPLOYMENT_SOURCE)
                    .enableDuplicateFiltering(false);
            resources.forEach((file, content) -> deployment.addInputStream(file, new ByteArrayInputStream(content)));
            return deployment.deploy().getId();
        } finally {
            engine.getIdentityService().clearAuthentication();
        }
    }

    @Override
    public String diagram(String definitionId) {
        ProcessDefinition definition = requireDefinition(definitionId);
        return files.text(definition.getDeploymentId(), definition.getResourceName())
                .orElseThrow(() -> new EngineException.NotFound("model", definitionId));
    }

    @Override
    public Optional<byte[]> findByHash(String sha256) {
        return files.findByHash(sha256);
    }

    @Override
    public Optional<byte[]> findPublicByHash(String sha256) {
        return files.findDefinitionByHash(sha256);
    }

    @Override
    public String form(String definitionId, String formKey) {
        return files.formText(requireDefinition(definitionId).getDeploymentId(), formKey)
                .orElseThrow(() -> new EngineException.NotFound("form", formKey));
    }

    @Override
    public ServiceOutline outline(String definitionId) {
        return transactions.run(connection -> ServiceOutlineFactory.create(
                files, requireDefinition(definitionId).getId()));
    }

    @Override
    public Map<String, String> texts(String definitionId, String languageTag) {
        String suffix = "_" + BUNDLE_SUFFIXES.getOrDefault(languageTag, "en") + ".properties";
        // Avoid the engine's query: it parses the model, so an unreadable one would break every list with its steps.
        return transactions
                .run(connection -> Jdbc.query(
                        connection,
                        "select DEPLOYMENT_ID_, KEY_ from ACT_RE_PROCDEF where ID_ = ?",
                        row -> Map.entry(row.getString(1), row.getString(2) + suffix),
                        definitionId))
                .stream()
                .map(file -> files.messages(file.getKey(), file.getValue()))
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("definition", definitionId));
    }

    /** Returns all files deployed with a version. */
    public ModelFiles files(ModelRevisionRef.DeployedVersion version) {
        ProcessDefinition definition = Optional.ofNullable(repository
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(version.service())
                        .processDefinitionVersion(Math.max(1, version.version()))
                        .withoutTenantId()
                        .singleResult())
                .filter(found -> found.getVersion() == version.version())
                .orElseThrow(() -> new EngineException.NotFound("definition", version.text()));
        return ModelFiles.read(files.files(definition.getDeploymentId()));
    }

    /** Returns the latest version of a process, if any. */
    public Optional<ModelRevisionRef.DeployedVersion> findCurrentVersion(String service) {
        return Optional.ofNullable(repository
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(service)
                        .withoutTenantId()
                        .latestVersion()
                        .singleResult())
                .map(newest -> new ModelRevisionRef.DeployedVersion(service, newest.getVersion()));
    }

    /** Returns the latest version of a service, which must not be suspended. */
    public ProcessDefinition requireLatestActive(String service) {
        return transactions
                .run(connection -> Optional.<ProcessDefinition>ofNullable(Context.getCommandContext()
                        .getProcessDefinitionManager()
                        .findLatestProcessDefinitionByKeyAndTenantId(service, null)))
                .filter(latest -> !latest.isSuspended())
                .orElseThrow(() -> new EngineException.NotFound("service", service));
    }

    @Override
    public ProcessMetadata process(String definitionId) {
        return files.process(definitionId);
    }

    @Override
    public Stream<FormSchema> forms(String definitionId) {
        return files.forms(definitionId);
    }

    @Override
    public Optional<String> findFile(String definitionId, String file) {
        return files.findFile(definitionId, file);
    }

    @Override
    public String modelHash(String definitionId) {
        return files.modelHash(definitionId);
    }

    @Override
    public ModelFiles pack(String definitionId) {
        return ModelFiles.read(files.files(requireDefinition(definitionId).getDeploymentId()));
    }

    @Override
    public Optional<String> findLatestDefinition(String process) {
        return list(repository
                        .createProcessDefinitionQuery()
                        .processDefinitionKey(process)
                        .latestVersion())
                .stream()
                .findFirst()
                .map(ProcessDefinition::getId);
    }

    @Override
    public String requireActiveDefinition(String process) {
        return requireLatestActive(process).getId();
    }

    @Override
    public DecisionResult evaluateDecision(String key, Map<String, Object> inputs, Clock clock) {
        return decisions.evaluate(key, inputs, clock);
    }

    private ProcessDefinition requireDefinition(String definitionId) {
        return list(repository.createProcessDefinitionQuery().processDefinitionId(definitionId)).stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("definition", definitionId));
    }
}
