package dev.catamaran.tool.upgrade.job;

import dev.catamaran.registry.records.InstanceRecord;
import dev.catamaran.tool.model.config.ConfigKey;
import dev.catamaran.tool.security.SecurityState;
import dev.catamaran.tool.upgrade.plan.Baseline;
import dev.catamaran.tool.upgrade.plan.Content;
import dev.catamaran.tool.upgrade.plan.Fingerprint;
import dev.catamaran.tool.upgrade.port.ContentClient;
import dev.catamaran.tool.upgrade.settings.Secrets;

/** A value that is too large for the journal, and so has a file in the job's folder. */
public record Saved<T>(String file, Class<T> type) {

    /** The instances from before the current step. */
    public static final Saved<Baseline> BASELINE = new Saved<>("baseline.json", Baseline.class);

    /** The instances from before the job's first restart. */
    public static final Saved<Baseline> FIRST_BASELINE =
            new Saved<>("first-baseline.json", Baseline.class);

    /** How the servers treated their clients before the first step. */
    public static final Saved<Fingerprint> FINGERPRINT =
            new Saved<>("fingerprint.json", Fingerprint.class);

    /** The last reading of configs, users and permissions that passed a gate. */
    public static final Saved<Content> CONTENT = new Saved<>("content.json", Content.class);

    /** The security holes that were open before the first step. */
    public static final Saved<SecurityState> SECURITY =
            new Saved<>("security.json", SecurityState.class);

    /** The secrets of a server that is being rolled back, until the earlier release has them. */
    public static final Saved<Secrets> SECRETS = new Saved<>("secrets.json", Secrets.class);

    /** The configs that existed before the last stop. */
    public static final Saved<ConfigKey[]> CONFIGS = new Saved<>("configs.json", ConfigKey[].class);

    /** A sample of the configs that clients could read before the last stop. */
    public static final Saved<ContentClient.StoredConfig[]> SERVED =
            new Saved<>("served-configs.json", ContentClient.StoredConfig[].class);

    /** The persistent instances on which the servers of an offline upgrade start. */
    public static final Saved<String[]> CONVERTED = new Saved<>("converted.json", String[].class);

    /** The ephemeral instances to register again after a stop of all servers. */
    public static final Saved<InstanceRecord[]> INSTANCES =
            new Saved<>("instances.json", InstanceRecord[].class);
}
