package org.chancery.engine.routing;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Models;

/** Serves the main shard's models. Other shards copy them under their own definition ids. */
public record RoutedModels(RunningShards shards) implements Models {

    @Override
    public List<Service> services() {
        return shards.main().models().services();
    }

    @Override
    public List<Version> versions() {
        return shards.main().models().versions();
    }

    @Override
    public List<Version> deploy(Actor actor, String name, Map<String, byte[]> resources) {
        return shards.main().models().deploy(actor, name, resources);
    }

    @Override
    public Optional<byte[]> byHash(String sha256) {
        return shards.main().models().byHash(sha256);
    }

    @Override
    public Optional<byte[]> publicByHash(String sha256) {
        return shards.main().models().publicByHash(sha256);
    }

    @Override
    public String diagram(String definitionId) {
        return shards.ofId(definitionId).models().diagram(definitionId);
    }

    @Override
    public String form(String definitionId, String formKey) {
        return shards.ofId(definitionId).models().form(definitionId, formKey);
    }

    @Override
    public Map<String, String> texts(String definitionId, String languageTag) {
        return shards.ofId(definitionId).models().texts(definitionId, languageTag);
    }
}
