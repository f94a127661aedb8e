<#-- One line for each library, which Libraries.java reads. -->
<#list dependencyMap as entry>
<#assign library = entry.getKey()/>
${library.groupId}|${library.artifactId}|${library.version}|${library.url!""}|${entry.getValue()?join("|")}
</#list>
