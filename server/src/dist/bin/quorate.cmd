@echo off
rem Runs a member of a cluster, or talks to one; "quorate help" lists the verbs.
rem
rem It needs a Java runtime of version 25 or newer: JAVA_HOME's, or the first "java" of the PATH.
rem More options for the JVM, such as -Xmx2g, are read from JDK_JAVA_OPTIONS.
rem QUORATE_CLASS_PATH adds your own jars, such as one with a failure detector.
setlocal
set "q_java=java"
if defined JAVA_HOME set "q_java=%JAVA_HOME%\bin\java.exe"

rem Without the user's options: what is wrong with them, the JVM itself says below.
setlocal
for %%v in (JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS) do set "%%v="
rem Versions before 25 refuse this option.
"%q_java%" -XX:-UseCompactObjectHeaders -version >nul 2>&1
if errorlevel 1 goto no_java
endlocal

set "q_jars=%~dp0..\lib\quorate-server.jar"
if defined QUORATE_CLASS_PATH set "q_jars=%q_jars%;%QUORATE_CLASS_PATH%"
rem java.exe replaces characters outside its code page by "?", and expands "?" and "*".
set QUORATE_TYPED=%*
"%q_java%" "@%~dp0..\lib\jvm.flags" -Dquorate.typed -cp "%q_jars%" io.quorate.server.Main %*
exit /b %errorlevel%

:no_java
echo quorate: "%q_java%" is not Java 25 or newer; install such a runtime, or set JAVA_HOME. 1>&2
exit /b 2
