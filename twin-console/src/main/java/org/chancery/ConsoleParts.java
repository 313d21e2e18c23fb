package org.chancery;

import com.vaadin.flow.server.VaadinServiceInitListener;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import org.chancery.console.access.Accounts;
import org.chancery.console.access.DemoAccounts;
import org.chancery.console.access.ErasedNames;
import org.chancery.console.access.OperatorToken;
import org.chancery.console.access.People;
import org.chancery.console.access.Reassurance;
import org.chancery.console.api.LogKeyFile;
import org.chancery.console.api.StrangersPace;
import org.chancery.console.city.CaseExhibits;
import org.chancery.console.clock.ClockPanels;
import org.chancery.console.erasures.ErasureWords;
import org.chancery.console.inbox.TaskPanels;
import org.chancery.console.papers.Folders;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Preferences;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.SessionMessages;
import org.chancery.console.shell.Texts;
import org.chancery.console.workbench.Beginning;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Engine;
import org.chancery.engine.ShardedEngine;
import org.chancery.engine.Shards;
import org.chancery.processes.Starter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.Profiles;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Beans shared by the console views. */
@Configuration(proxyBeanMethods = false)
class ConsoleParts {

    @Bean
    Accounts accounts(DataFolder folder, PasswordEncoder encoder, Environment environment) {
        Accounts accounts = new Accounts(folder.path());
        if (environment.acceptsProfiles(Profiles.of("demo"))) {
            DemoAccounts.ensure(accounts, encoder);
        }
        return accounts;
    }

    @Bean
    People people(Accounts accounts, ShardedEngine engine) {
        return new People(accounts, engine::isErased);
    }

    @Bean
    ErasedNames erasedNames(Accounts accounts, ShardedEngine engine) {
        return new ErasedNames(accounts, engine::isErased);
    }

    @Bean
    Texts texts() {
        return new Texts(List.of("org.chancery.console.messages", "org.chancery.engine.messages"));
    }

    @Bean
    Bench bench(
            Engine engine,
            Texts texts,
            ModelTexts models,
            Refusals refusals,
            People people,
            OfficeTime time,
            LiveChanges live) {
        return new Bench(engine, texts, models, refusals, people, time, live);
    }

    @Bean
    Beginning beginning() {
        return Starter::files;
    }

    @Bean
    Reassurance reassurance(AuthenticationManager passwords) {
        return new Reassurance(passwords);
    }

    @Bean
    OfficeTime officeTime(ChanceryProperties properties) {
        return new OfficeTime(properties.zone());
    }

    @Bean
    Refusals refusals(Texts texts, People people, OfficeTime time) {
        return new Refusals(texts, people, time);
    }

    @Bean
    ErasureWords erasureWords(Texts texts, People people, OfficeTime time) {
        return new ErasureWords(texts, people, time);
    }

    @Bean
    ModelTexts modelTexts(Engine engine) {
        return new ModelTexts(engine);
    }

    @Bean
    LiveChanges liveChanges(Engine engine, Shards shards) {
        return new LiveChanges(engine, shards);
    }

    @Bean
    TaskPanels taskPanels(
            Engine engine,
            ModelTexts modelTexts,
            Refusals refusals,
            People people,
            Texts texts,
            OfficeTime time,
            Folders folders,
            CaseExhibits exhibits,
            ClockPanels clocks,
            LiveChanges live) {
        return new TaskPanels(engine, modelTexts, refusals, people, texts, time, folders, exhibits, clocks, live);
    }

    @Bean
    static OperatorToken operatorToken(DataFolder folder, ChanceryProperties properties) {
        Path named = properties.operatorToken();
        boolean own = named.toString().isEmpty();
        return OperatorToken.in(own ? folder.path().resolve("node.token") : named, own);
    }

    @Bean
    StrangersPace strangersPace(ChanceryProperties properties, Clock clock) {
        ChanceryProperties.Strangers strangers = properties.strangers();
        return new StrangersPace(strangers.burst(), strangers.perMinute(), clock);
    }

    @Bean
    LogKeyFile logKeyFile(DataFolder folder) {
        return new LogKeyFile(folder.path().resolve("log.vkey"));
    }

    @Bean
    VaadinServiceInitListener preferences() {
        return new Preferences();
    }

    @Bean
    VaadinServiceInitListener sessionMessages(Texts texts) {
        return new SessionMessages(texts);
    }

    @Bean
    Clock clock() {
        return Clock.systemUTC();
    }
}
