@echo off
rem Builds what is missing or older than its sources, then runs Quorate, as ./quorate does in sh.
rem "quorate help" lists the verbs. It needs a JDK of 25 or newer and, to build, Maven.
rem QUORATE_CLASS_PATH adds your own jars, with failure detectors or JMH benchmarks.
setlocal
for %%d in ("%~dp0.") do set "q_home=%%~fd"
set "q_java=java"
if defined JAVA_HOME set "q_java=%JAVA_HOME%\bin\java.exe"

rem The user's options are for Quorate's JVM. Only Maven may need some of them, as for a proxy.
setlocal
set "MAVEN_OPTS=%JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %MAVEN_OPTS%"
for %%v in (JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS q_main) do set "%%v="
rem Versions before 25 refuse this option.
"%q_java%" -XX:-UseCompactObjectHeaders -version >nul 2>&1
if errorlevel 1 goto no_java
set "q_build=%q_home%\.mvn\Build.java"
for /f "tokens=1,2" %%a in ('call "%q_java%" "%q_build%" "%q_home%" "%~1" "%~2"') do (
    set "q_main=%%a"
    set "q_jar=%%b"
)
endlocal & set "q_main=%q_main%" & set "q_jar=%q_jar%"
if not defined q_main exit /b 2
if "%q_main%"=="io.quorate.server.Main" set "q_jar=server\target\quorate\lib\quorate-server.jar"

set "q_jars=%q_home%\%q_jar%"
if defined QUORATE_CLASS_PATH set "q_jars=%q_jars%;%QUORATE_CLASS_PATH%"
set "q_flags=%q_home%\consensus-core\raft\target\classes\io\quorate\jvm.flags"
rem java.exe replaces characters outside its code page by "?", and expands "?" and "*".
set QUORATE_TYPED=%*
"%q_java%" "@%q_flags%" -Dquorate.typed "-Dquorate.home=%q_home%" -cp "%q_jars%" %q_main% %*
exit /b %errorlevel%

:no_java
echo quorate: "%q_java%" is not Java 25 or newer; install such a JDK, or set JAVA_HOME. 1>&2
exit /b 2
