package dev.catamaran.server.naming;

/** The codes with which the v2 API of Nacos tells refusals apart. */
public enum ErrorCode {
    PARAMETER_MISSING(10_000, "parameter missing"),
    PARAMETER_INVALID(20_002, "parameter validate error"),
    RESOURCE_NOT_FOUND(20_004, "resource not found"),
    WEIGHT_ERROR(21_001, "weight error"),
    INSTANCE_METADATA_ERROR(21_002, "instance metadata error"),
    INSTANCE_ERROR(21_004, "instance error"),
    SELECTOR_ERROR(21_006, "selector error"),
    SERVICE_ALREADY_EXISTS(21_007, "service already exist"),
    SERVICE_NOT_FOUND(21_008, "service not exist"),
    SERVICE_DELETE_FAILURE(21_009, "service delete failure"),
    SERVER_ERROR(30_000, "server error");

    private final int number;
    private final String summary;

    ErrorCode(int number, String summary) {
        this.number = number;
        this.summary = summary;
    }

    public int number() {
        return number;
    }

    /** The {@code message} that Nacos sends with the code. */
    public String summary() {
        return summary;
    }
}
