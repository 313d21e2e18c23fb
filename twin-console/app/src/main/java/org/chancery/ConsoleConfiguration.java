package org.chancery;

import com.vaadin.flow.server.VaadinServiceInitListener;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.documents.DocumentPanelFactory;
import org.chancery.console.form.SuggestionProvider;
import org.chancery.console.inbox.TaskPanelFactory;
import org.chancery.console.pattern.NewServiceFactory;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.security.OperatorToken;
import org.chancery.console.security.SessionMessages;
import org.chancery.console.shell.CaseWording;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.OfficeProperties;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UserPreferences;
import org.chancery.console.sla.SlaPanelFactory;
import org.chancery.console.web.LogKeyFile;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.account.MandateService;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.http.RequestRateLimiter;
import org.chancery.ledger.raft.keyadmin.LogKeyAdmin;
import org.chancery.processes.StarterServiceTemplate;
import org.chancery.startup.DataDirectory;
import org.chancery.startup.DataDirectoryMode;
import org.chancery.startup.InitialAccountProvider;
import org.chancery.startup.MessageBundleName;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Beans shared by the console views. */
@Configuration(proxyBeanMethods = false)
class ConsoleConfiguration {

    @Bean
    DisplayNameResolver displayNameResolver(AccountStore accounts, ShardedEngine engine) {
        return new DisplayNameResolver(
                accounts,
                engine::isErased,
                id -> engine.service(MandateService.class).findCompanyName(id));
    }

    @Bean
    AccountBootstrap accountBootstrap(
            Engine engine,
            DataDirectory directory,
            Optional<InitialAccountProvider> demoAccounts,
            Environment environment) {
        return new AccountBootstrap(
                        engine.accounts(),
                        directory.path(),
                        DataDirectoryMode.of(environment),
                        demoAccounts.orElse(List::of))
                .start();
    }

    @Bean
    MessageBundles messageBundles(OfficeProperties office, List<MessageBundleName> added) {
        List<String> bundles = new ArrayList<>(MessageBundles.installed());
        added.forEach(name -> bundles.add(name.baseName()));
        return new MessageBundles(
                bundles, Map.of(MessageBundles.CHINESE, office.nameZh(), MessageBundles.ENGLISH, office.nameEn()));
    }

    @Bean
    WorkbenchContext workbenchContext(
            Engine engine,
            MessageBundles texts,
            ModelTextCache models,
            ErrorMessages errorMessages,
            DisplayNameResolver displayNames,
            DateTimeFormats time,
            UiChangeBroadcaster broadcaster) {
        return new WorkbenchContext(engine, texts, models, errorMessages, displayNames, time, broadcaster);
    }

    @Bean
    NewServiceFactory newServiceFactory() {
        return new NewServiceFactory(StarterServiceTemplate::files);
    }

    @Bean
    DateTimeFormats dateTimeFormats(ChanceryProperties properties) {
        return new DateTimeFormats(properties.zone());
    }

    @Bean
    ErrorMessages errorMessages(MessageBundles texts, DisplayNameResolver displayNames, DateTimeFormats time) {
        return new ErrorMessages(texts, displayNames, time);
    }

    @Bean
    ErasureFormatter erasureFormatter(MessageBundles texts, DisplayNameResolver displayNames, DateTimeFormats time) {
        return new ErasureFormatter(texts, displayNames, time);
    }

    @Bean
    ModelTextCache modelTextCache(Engine engine, ObjectProvider<SuggestionProvider> lookups) {
        return new ModelTextCache(
                engine,
                (source, locale) -> EngineModules.withoutPending(
                                lookups.stream().toList())
                        .stream()
                        .flatMap(lookup -> lookup.listOptions(source, locale).entrySet().stream())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    @Bean
    CaseWording caseWording(ModelTextCache models, MessageBundles messages) {
        return new CaseWording(models, messages);
    }

    @Bean
    UiChangeBroadcaster uiChangeBroadcaster(Engine engine, ShardRegistry shards) {
        return new UiChangeBroadcaster(engine, shards);
    }

    @Bean
    TaskPanelFactory taskPanelFactory(
            Engine engine,
            ModelTextCache modelTexts,
            ErrorMessages errorMessages,
            DisplayNameResolver displayNames,
            MessageBundles texts,
            DateTimeFormats time,
            DocumentPanelFactory documentPanels,
            SlaPanelFactory slaPanels,
            UiChangeBroadcaster broadcaster,
            List<ConsoleModule> modules) {
        return new TaskPanelFactory(
                engine,
                modelTexts,
                errorMessages,
                displayNames,
                texts,
                time,
                documentPanels,
                slaPanels,
                broadcaster,
                modules);
    }

    @Bean
    static OperatorToken operatorToken(DataDirectory dataDirectory, ChanceryProperties properties) {
        Path configured = properties.operatorToken();
        boolean useDefault = configured.toString().isEmpty();
        return OperatorToken.load(useDefault ? dataDirectory.path().resolve("node.token") : configured, useDefault);
    }

    @Bean
    RequestRateLimiter anonymousRateLimiter(ChanceryProperties properties, Clock clock) {
        ChanceryProperties.AnonymousRateLimit limit = properties.anonymousRateLimit();
        return new RequestRateLimiter(limit.burst(), limit.perMinute(), clock);
    }

    @Bean
    LogKeyFile logKeyFile(DataDirectory dataDirectory) {
        return new LogKeyFile(dataDirectory.path().resolve("log.vkey"), LogKeyAdmin::history);
    }

    @Bean
    VaadinServiceInitListener preferences() {
        return new UserPreferences();
    }

    @Bean
    VaadinServiceInitListener moduleStylesheets(ObjectProvider<ConsoleModule> modules) {
        return init -> init.addIndexHtmlRequestListener(page -> modules.orderedStream()
                .flatMap(module -> module.stylesheets().stream())
                .forEach(name -> page.getDocument()
                        .head()
                        .appendElement("link")
                        .attr("rel", "stylesheet")
                        .attr("href", "console/" + name)));
    }

    @Bean
    VaadinServiceInitListener sessionMessages(MessageBundles texts) {
        return new SessionMessages(texts);
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }
}
